import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { strToU8, zipSync } from 'fflate';
import { readWorkbook, UNREADABLE, workbookParts } from './read-workbook.js';
import { zipEntries } from './zip-entries.js';

const zip = Buffer.from(zipSync({ 'a.xml': strToU8('<a/>'), 'b.png': strToU8('picture') }));
const parts = workbookParts([...zipEntries(zip, Error)]);
const read = (body: string, limits: string[] = [], given = parts): Promise<string> => {
  const refusal = (code: number | null): Error => new Error(`ended with ${String(code)}`);
  return text(Readable.from(readWorkbook(zip, given, { limits, program: `async function* answers(library, book) { ${body} }`, refusal })));
};

test('the program gets the checked parts alone, and no environment', async () => {
  const names = 'Object.keys(require(process.argv[2]).unzipSync(new Uint8Array(book)))';
  expect(await read(`yield ${names}; yield 'PATH' in process.env`)).toBe('["a.xml"]\nfalse\n');
});

test.each([-1, 1])('a part that is stated wrongly by %d is unreadable', async (by) => {
  const stated = parts.map((part) => ({ ...part, size: part.size + by }));
  await expect(read('', [], stated)).rejects.toThrow(`ended with ${String(UNREADABLE)}`);
});

test.each([
  ['throw 4', '4'],
  ['throw new Error()', String(UNREADABLE)],
  ['process.kill(process.pid, 9)', 'null'],
])('%s is the refusal of %s', async (body, code) => {
  await expect(read(body)).rejects.toThrow(`ended with ${code}`);
});

describe('a reader that does not start is no fault of the file, and keeps no other waiting', () => {
  const AWAY = { status: 503, detail: expect.stringContaining('No workbook can be read') };

  test('where that is known at once', async () => {
    await expect(read('', ['\0'])).rejects.toMatchObject(AWAY);
    expect(await read('yield 1')).toBe('1\n');
  });

  test('where that is told later', async () => {
    const { execPath } = process;
    process.execPath = `${execPath}-is-not-there`;
    try {
      await expect(read('')).rejects.toMatchObject({ ...AWAY, cause: { code: 'ENOENT' } });
    } finally {
      process.execPath = execPath;
    }
    expect(await read('yield 1')).toBe('1\n');
  });
});
