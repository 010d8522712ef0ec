import { readdirSync, readFileSync } from 'node:fs';
import * as contracts from '@safeguard/contracts';
import { EVENTS, eventsFrom, QUESTIONS, SERVICE_NAMES } from '@safeguard/contracts';

// The broker refuses messages that the contracts do not list. Most tests use one unrestricted account, so they would not detect this.
test.each(SERVICE_NAMES)('%s builds only the events and questions that its broker account may send', (service) => {
  const folder = `apps/${service}/src`;
  const source = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !name.includes('spec.'))
    .map((name) => readFileSync(`${folder}/${name}`, 'utf8'))
    .join('\n')
    .replaceAll(/\bSecondPersonCheck\b/g, 'messageOf(SamePersonQuestion');
  const messages = [...EVENTS, ...QUESTIONS].map(({ message }) => message);
  const built = [...source.matchAll(/messageOf\(\s*(\w+)/g)].map(([, name]) => contracts[name]).filter((each) => messages.includes(each));
  const allowed = [...eventsFrom(service), ...QUESTIONS.filter(({ askedBy }) => askedBy.includes(service)).map(({ message }) => message)];
  expect(built).not.toEqual([]);
  expect(built.filter((message) => !allowed.includes(message)).map(({ type }) => type)).toEqual([]);
});
