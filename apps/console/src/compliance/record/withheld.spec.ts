import { hexOf } from './note.js';
import { leaf } from './tree.js';
import { hashOf } from './withheld.js';

const bytes = (text: string) => new TextEncoder().encode(text);
const ENTRY = bytes('{"entry":2,"action":"complaint.read"}');

test('a withheld entry has the same leaf hash as the entry that it replaces', async () => {
  const signed = hexOf(await leaf(ENTRY));
  expect(hexOf(await hashOf(ENTRY))).toBe(signed);
  expect(hexOf(await hashOf(bytes(`{"withheld":"${signed}"}`)))).toBe(signed);
});

test('an altered entry cannot pass by quoting the signed hash', async () => {
  const signed = hexOf(await leaf(ENTRY));
  expect(hexOf(await hashOf(bytes(`{"entry":2,"detail":{"withheld":"${signed}"}}`)))).not.toBe(signed);
});
