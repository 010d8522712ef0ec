import fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { unpackEntry, zipEntries } from './zip-entries.js';

class Refusal extends Error {}
const entriesOf = (zip: Buffer, most?: number) => [...zipEntries(zip, (detail) => new Refusal(detail), most)];
const plain = (): Buffer => Buffer.from(zipSync({ 'a.csv': strToU8('id\n') }));
/** The same as Python writes it with ZIP64. */
const zip64 = (): Buffer =>
  Buffer.from(
    'UEsDBC0AAAAIAAAAIQAAbgNZ//////////8FABQAYS5jc3YBABAAAwAAAAAAAAAFAAAAAAAAAMtM4QIAUEsBAi0DLQAAAAgAAAAhAABuA1n//////////wUAFAAAAAAAAAAAAIABAAAAAGEuY3N2AQAQAAMAAAAAAAAABQAAAAAAAABQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAABAAAAAAAAAAEAAAAAAAAARwAAAAAAAAA8AAAAAAAAAFBLBgcAAAAAgwAAAAAAAAABAAAAUEsFBgAAAAABAAEARwAAADwAAAAAAA==',
    'base64',
  );

test.each([plain, zip64])('a file is found and unpacked: %p', (made) => {
  expect(entriesOf(made()).map((entry) => [entry.name, unpackEntry(made(), entry).toString()])).toEqual([['a.csv', 'id\n']]);
});

test.each([
  ['damaged', 0, 0],
  ['password', 8, 1],
  ['compression', 10, 12],
  ['truncated', 20, 9_999],
  ['damaged', 42, 1],
  ['damaged', 42, 9_999],
])('refused as %s: an entry that has at byte %d the number %d', (detail, offset, value) => {
  const zip = plain();
  zip.writeUInt16LE(value, zip.indexOf('PK\u0001\u0002') + offset);
  expect(() => entriesOf(zip)).toThrow(detail);
});

test('more files than may be are refused', () => {
  expect(() => entriesOf(plain(), 0)).toThrow('more than 0 files');
});

test('however an archive is spoilt or cut, it is refused in the words of the caller or its files lie within it', () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 });
  fc.assert(
    fc.property(fc.constantFrom(plain, zip64), changes, fc.option(fc.nat(300), { nil: undefined, freq: 2 }), (made, changed, length) => {
      const zip = made().subarray(0, length);
      for (const [at, value] of changed) zip[at % zip.length] = value;
      try {
        return entriesOf(zip).every(({ at, compressed }) => at + compressed <= zip.length);
      } catch (error) {
        return error instanceof Refusal;
      }
    }),
    { numRuns: 5_000 },
  );
});
