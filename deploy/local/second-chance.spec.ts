import { resolve } from 'node:path';
import { mayRunAgain } from './second-chance.mjs';

test.each([
  ['libs/messaging/src/outbox.spec.ts', 'anything', 'passed', false],
  ['libs/messaging/src/inbox.spec.ts', 'anything', 'passed', false],
  ['test/faults/one-command.spec.ts', 'kill -9 of intake', 'passed', false],
  ['test/faults/one-command.spec.ts', 'kill -9 of intake', 'failed', true],
  ['test/faults/one-command.spec.ts', 'a browser signs in', 'passed', true],
  ['test/model/invariant.spec.ts', 'anything', 'failed', false],
])('%s, where “%s” failed and the rest %s, runs again: %s', (path, fullName, ofTheRest, expected) => {
  const assertionResults = [
    { fullName, status: 'failed' },
    { fullName: 'the rest', status: ofTheRest },
  ];
  expect(mayRunAgain([{ name: resolve(path), assertionResults }])).toBe(expected);
});
