import { parseBundle, writeBundle } from './entry-bundle.js';
import { differences, entryBytes } from './entry-bytes.js';

const ROW = {
  entry: '42',
  recordedAt: '2027-03-01T10:00:00.000001Z',
  action: 'return.decide',
  actor: 'https://issuer.example|olga',
  organisation: 'authority-north',
  roles: ['officer'],
  subject: 'a-case',
  detail: '{"outcome": "refused", "weight": 0.10000000000000000001}',
};

test('an entry is one line of JSON whose detail keeps every digit', () => {
  expect(entryBytes(ROW).toString()).toBe(
    '{"entry":42,"recordedAt":"2027-03-01T10:00:00.000001Z","action":"return.decide","actor":"https://issuer.example|olga","organisation":"authority-north","roles":["officer"],"subject":"a-case","detail":{"outcome": "refused", "weight": 0.10000000000000000001}}',
  );
  expect(entryBytes({ ...ROW, detail: ROW.detail.replace('01}', '02}') })).not.toEqual(entryBytes(ROW));
});

test('a detail that is too long for a bundle is replaced by its digest', () => {
  const long = (letter: string): Buffer => entryBytes({ ...ROW, detail: JSON.stringify({ text: letter.repeat(40_000) }) });
  expect(long('a').length).toBeLessThan(500);
  expect(long('a').toString()).toContain('"detailSha256":"');
  expect(long('a')).not.toEqual(long('b'));
});

test('differences() names the members that changed', () => {
  expect(differences(entryBytes(ROW), entryBytes({ ...ROW, actor: 'nobody', roles: [] }))).toEqual([
    'actor is "nobody", the log holds "https://issuer.example|olga"',
    'roles is [], the log holds ["officer"]',
  ]);
  expect(differences(entryBytes(ROW), entryBytes({ ...ROW, detail: ROW.detail.replace('01}', '02}') }))).toEqual([
    'detail is written differently',
  ]);
});

test('a bundle holds length-prefixed entries, and a truncated one is rejected', () => {
  const entries = [Buffer.from('a'), Buffer.alloc(0), Buffer.alloc(65_535, 7)];
  const bundle = writeBundle(entries);
  expect(bundle.subarray(0, 5).toString('hex')).toBe('0001610000');
  expect(parseBundle(bundle)).toEqual(entries);
  expect(parseBundle(bundle.subarray(0, -1))).toBeUndefined();
  expect(parseBundle(Buffer.of(0))).toBeUndefined();
  expect(() => writeBundle([Buffer.alloc(65_536)])).toThrow('longer');
});
