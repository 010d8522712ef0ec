import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { zipEntries } from './zip-entries.js';

class Refusal extends Error {}
async function unpacked(zip: Buffer, most?: number): Promise<string[][]> {
  const entries = await zipEntries(zip, (detail) => new Refusal(detail), most);
  return Promise.all(entries.map(async (entry) => [entry.name, await text(entry.content())]));
}
const plain = (): Buffer => Buffer.from(zipSync({ 'a.csv': strToU8('id\n') }));
/** The `plain` archive, as Python writes it with ZIP64. */
const zip64 = (): Buffer =>
  Buffer.from(
    'UEsDBC0AAAAIAAAAIQAAbgNZ//////////8FABQAYS5jc3YBABAAAwAAAAAAAAAFAAAAAAAAAMtM4QIAUEsBAi0DLQAAAAgAAAAhAABuA1n//////////wUAFAAAAAAAAAAAAIABAAAAAGEuY3N2AQAQAAMAAAAAAAAABQAAAAAAAABQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAABAAAAAAAAAAEAAAAAAAAARwAAAAAAAAA8AAAAAAAAAFBLBgcAAAAAgwAAAAAAAAABAAAAUEsFBgAAAAABAAEARwAAADwAAAAAAA==',
    'base64',
  );

test.each([plain, zip64])('a file is found and unpacked: %p', async (made) => {
  expect(await unpacked(made())).toEqual([['a.csv', 'id\n']]);
});

test.each([
  ['damaged', 0, 0],
  ['password', 8, 1],
  ['compression', 10, 12],
  ['damaged', 20, 9_999],
  ['not of the size', 24, 1],
  ['damaged', 42, 1],
  ['damaged', 42, 9_999],
])('an entry is rejected as %s if byte %d holds the number %d', async (detail, offset, value) => {
  const zip = plain();
  zip.writeUInt16LE(value, zip.indexOf('PK\u0001\u0002') + offset);
  await expect(unpacked(zip)).rejects.toThrow(detail);
});

test('an archive with too many files is rejected', async () => {
  await expect(unpacked(plain(), 0)).rejects.toThrow('more than 0 files');
});

test('a corrupted or truncated archive either throws the caller’s error or is unpacked', async () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 });
  await fc.assert(
    fc.property(fc.constantFrom(plain, zip64), changes, fc.option(fc.nat(300), { nil: undefined, freq: 2 }), (made, changed, length) => {
      const zip = made().subarray(0, length);
      for (const [at, value] of changed) zip[at % zip.length] = value;
      return unpacked(zip).then(Array.isArray, (error: unknown) => error instanceof Refusal);
    }),
    { numRuns: 500 },
  );
});
