import { randomBytes } from 'node:crypto';
import { FACTS_KEPT_IN_INTAKE } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import { CannotOpen, openBytes, sealBytes } from './case-cipher.js';
import { newCaseKeys, newOwnKey, readCaseKeys, renewed } from './case-keys.js';
import { CaseVault } from './identity-vault.service.js';

const identity = { names: [{ given: 'Zoë', family: 'Example-Person' }], numbers: [{ kind: 'passport', number: 'X 12-345' }] };
const persons = (...refs: string[]) => new Map(refs.map((ref) => [ref, newOwnKey()]));
const vault = (): CaseVault => new CaseVault(readCaseKeys(newCaseKeys()), persons('p1', 'p2'));

test('what is sealed holds nothing readable, looks different each time, and opens again', () => {
  const one = vault();
  const sealed = one.seal('person:p1', identity);
  expect(sealed.toString('latin1')).not.toMatch(/Example|Zo/);
  expect(one.seal('person:p1', identity).equals(sealed)).toBe(false);
  expect(one.open('person:p1', sealed)).toEqual(identity);
});

test('the length of what is sealed says neither what was disclosed nor which of a few names it is', () => {
  const one = vault();
  const all = Object.fromEntries(FACTS_KEPT_IN_INTAKE.map((name) => [name, 'not-disclosed']));
  const sealed = [
    ...[{}, { lgbti: 'yes' }, { minorityAtRisk: 'yes' }, all].map((facts) => one.seal('disclosure:r:1', facts)),
    ...['IOM', 'Ла Страда'].map((organisation) => one.seal('issuer:e1', { organisation })),
  ];
  expect(new Set(sealed.map(({ length }) => length)).size).toBe(1);
});

test('what was sealed without padding opens', () => {
  const keys = readCaseKeys(newCaseKeys());
  const sealed = sealBytes(keys.disclosures, 'disclosure:r:1', Buffer.from('{"lgbti":"yes"}'));
  expect(new CaseVault(keys).open('disclosure:r:1', sealed)).toEqual({ lgbti: 'yes' });
});

test('the words of an act keep their length: the database tells by it whether reasons were given', () => {
  expect(vault().seal('act:a1', { reasons: 'No' }).length).toBeLessThan(vault().seal('act:a1', { reasons: 'Yes' }).length);
});

test('sealed bytes moved to another person or case do not open', () => {
  const one = vault();
  const sealed = one.seal('person:p1', identity);
  expect(() => one.open('person:p2', sealed)).toThrow(Problem);
  expect(() => vault().open('person:p1', sealed)).toThrow(expect.objectContaining({ slug: 'identity-unreadable', status: 503 }));
});

test.each([0, 1, 14, -1])('one changed bit at %i is noticed', (at) => {
  const key = randomBytes(32);
  const sealed = sealBytes(key, 'place', Buffer.from('something'));
  const index = at < 0 ? sealed.length + at : at;
  sealed[index] = (sealed[index] ?? 0) ^ 1;
  expect(() => openBytes(key, 'place', sealed)).toThrow(CannotOpen);
});

test('a person opens with their own key alone, and so does what the audit log says of them', () => {
  const [keys, own] = [readCaseKeys(newCaseKeys()), persons('p1', 'p2')];
  const family = new CaseVault(keys, own);
  const sealed = family.seal('person:p1', identity);
  const said = family.commitment('identity:p1', identity);
  expect(new CaseVault(null, own).open('person:p1', sealed)).toEqual(identity);
  own.delete('p1');
  const left = new CaseVault(keys, own);
  expect([left.knows('p1'), left.knows('p2')]).toEqual([false, true]);
  expect(() => left.open('person:p1', sealed)).toThrow(Problem);
  expect(() => left.commitment('identity:p1', identity)).toThrow(Problem);
  expect(new CaseVault(keys, persons('p1')).commitment('identity:p1', identity)).not.toBe(said);
});

test('what was disclosed has a key of its own: destroyed at closing, it leaves the rest of the file open', () => {
  const keys = newCaseKeys();
  const before = new CaseVault(readCaseKeys(keys));
  const disclosure = before.seal('disclosure:r:1', { lgbti: 'yes' });
  const report = before.seal('report:f1', { key: 'k' });
  const after = new CaseVault(readCaseKeys(renewed(keys, 'disclosures')));
  expect(after.open('report:f1', report)).toEqual({ key: 'k' });
  expect(() => new CaseVault(readCaseKeys(renewed(keys, 'reports'))).open('report:f1', report)).toThrow(Problem);
  expect(() => after.open('disclosure:r:1', disclosure)).toThrow(Problem);
});
