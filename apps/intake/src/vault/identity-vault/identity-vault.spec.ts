import { randomBytes } from 'node:crypto';
import { FACTS_KEPT_IN_INTAKE } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import { CannotOpen, decryptBytes, encryptBytes } from './case-cipher.js';
import { newCaseKeys, newOwnKey, readCaseKeys, withRenewedKey } from './case-keys.js';
import { CaseVault } from './identity-vault.service.js';

const identity = { names: [{ given: 'Zoë', family: 'Example-Person' }], numbers: [{ kind: 'passport', number: 'X 12-345' }] };
const persons = (...refs: string[]) => new Map(refs.map((ref) => [ref, newOwnKey()]));
const vault = (): CaseVault => new CaseVault(readCaseKeys(newCaseKeys()), persons('p1', 'p2'));

test('ciphertext holds nothing readable, differs each time, and decrypts again', () => {
  const one = vault();
  const encrypted = one.encrypt('person:p1', identity);
  expect(encrypted.toString('latin1')).not.toMatch(/Example|Zo/);
  expect(one.encrypt('person:p1', identity).equals(encrypted)).toBe(false);
  expect(one.decrypt('person:p1', encrypted)).toEqual(identity);
});

test('the ciphertext’s length reveals neither what was disclosed nor which of a few possible names is encrypted', () => {
  const one = vault();
  const all = Object.fromEntries(FACTS_KEPT_IN_INTAKE.map((name) => [name, 'not-disclosed']));
  const encrypted = [
    ...[{}, { lgbti: 'yes' }, { minorityAtRisk: 'yes' }, all].map((facts) => one.encrypt('disclosure:r:1', facts)),
    ...['IOM', 'Ла Страда'].map((organisation) => one.encrypt('issuer:e1', { organisation })),
  ];
  expect(new Set(encrypted.map(({ length }) => length)).size).toBe(1);
});

test('a value encrypted without padding can be decrypted', () => {
  const keys = readCaseKeys(newCaseKeys());
  const encrypted = encryptBytes(keys.disclosures, 'disclosure:r:1', Buffer.from('{"lgbti":"yes"}'));
  expect(new CaseVault(keys).decrypt('disclosure:r:1', encrypted)).toEqual({ lgbti: 'yes' });
});

test('an action’s text keeps its length, from which the database infers whether reasons were given', () => {
  expect(vault().encrypt('act:a1', { reasons: 'No' }).length).toBeLessThan(vault().encrypt('act:a1', { reasons: 'Yes' }).length);
});

test('ciphertext moved to another person or case cannot be decrypted', () => {
  const one = vault();
  const encrypted = one.encrypt('person:p1', identity);
  expect(() => one.decrypt('person:p2', encrypted)).toThrow(Problem);
  expect(() => vault().decrypt('person:p1', encrypted)).toThrow(expect.objectContaining({ slug: 'identity-unreadable', status: 503 }));
});

test.each([0, 1, 14, -1])('one changed bit at %i is noticed', (at) => {
  const key = randomBytes(32);
  const encrypted = encryptBytes(key, 'place', Buffer.from('something'));
  const index = at < 0 ? encrypted.length + at : at;
  encrypted[index] = (encrypted[index] ?? 0) ^ 1;
  expect(() => decryptBytes(key, 'place', encrypted)).toThrow(CannotOpen);
});

test('a person’s identity and its audit commitment depend on that person’s own key', () => {
  const [keys, own] = [readCaseKeys(newCaseKeys()), persons('p1', 'p2')];
  const family = new CaseVault(keys, own);
  const encrypted = family.encrypt('person:p1', identity);
  const commitment = family.commitment('identity:p1', identity);
  expect(new CaseVault(null, own).decrypt('person:p1', encrypted)).toEqual(identity);
  own.delete('p1');
  const left = new CaseVault(keys, own);
  expect([left.hasKeyOf('p1'), left.hasKeyOf('p2')]).toEqual([false, true]);
  expect(() => left.decrypt('person:p1', encrypted)).toThrow(Problem);
  expect(() => left.commitment('identity:p1', identity)).toThrow(Problem);
  expect(new CaseVault(keys, persons('p1')).commitment('identity:p1', identity)).not.toBe(commitment);
});

test('destroying the disclosures’ own key leaves the rest of the case readable', () => {
  const keys = newCaseKeys();
  const before = new CaseVault(readCaseKeys(keys));
  const disclosure = before.encrypt('disclosure:r:1', { lgbti: 'yes' });
  const report = before.encrypt('report:f1', { key: 'k' });
  const after = new CaseVault(readCaseKeys(withRenewedKey(keys, 'disclosures')));
  expect(after.decrypt('report:f1', report)).toEqual({ key: 'k' });
  expect(() => new CaseVault(readCaseKeys(withRenewedKey(keys, 'reports'))).decrypt('report:f1', report)).toThrow(Problem);
  expect(() => after.decrypt('disclosure:r:1', disclosure)).toThrow(Problem);
});
