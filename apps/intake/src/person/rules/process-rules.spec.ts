import { readFileSync } from 'node:fs';
import { parseProcessRules, PROCESS_RULES } from './process-rules.js';

const YAML = readFileSync('apps/intake/rules/process.yaml', 'utf8');

test('the digest of the process rules changes with their values and ignores comments', () => {
  expect(parseProcessRules(`# A comment.\n${YAML}`).digest).toBe(PROCESS_RULES.digest);
  expect(parseProcessRules(YAML.replace('usual: 5', 'usual: 6')).digest).not.toBe(PROCESS_RULES.digest);
});

test.each([
  ['a period of zero days', 'usual: 5', 'usual: 0', '/objectionPeriod/usual must be >= 1'],
  ['a value without a source', '{ hours: 72, source: project policy }', '{ hours: 72 }', "required property 'source'"],
  ['an unknown unit', '{ workingDays: 3 }', '{ weeks: 3 }', 'weeks'],
  ['a level that nobody signs', '[standard, elevated]', '[standard]', 'no row for level elevated'],
  ['an unknown fact', '{ detained: [yes] }', '{ detaind: [yes] }', 'detaind is not a known fact'],
  ['an unknown fact value', '[forced]', '[enforced]', 'returnBasis must be'],
  ['an unknown evidence kind', '[EV-35]', '[EV-99]', 'EV-99 is not an evidence kind'],
  ['a safeguard without guidance', '  SG-46:', '  SG-64:', 'SG-46 is missing'],
])('rejects %s', (_, from, to, message) => {
  expect(() => parseProcessRules(YAML.replace(from, to))).toThrow(message);
});
