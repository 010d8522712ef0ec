import { once } from 'node:events';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import { zipArchive } from './zip-archive.js';

const file = (name: string, ...pieces: string[]) => ({ name, content: () => Readable.from(pieces.map((piece) => Buffer.from(piece))) });

test('an archive holds every file, and the same files give the same bytes', async () => {
  const made = () => buffer(zipArchive([file('Zoë.txt', 'a', 'b'), file('files/empty')]));
  expect(Object.entries(unzipSync(await made())).map(([name, content]) => [name, strFromU8(content)])).toEqual([
    ['Zoë.txt', 'ab'],
    ['files/empty', ''],
  ]);
  expect(await made()).toEqual(await made());
});

test('the archive fails if one of its files cannot be read', async () => {
  const content = () =>
    new Readable({
      read: function () {
        this.destroy(new Error('unreadable'));
      },
    });
  await expect(buffer(zipArchive([file('a', 'a'), { name: 'b', content }]))).rejects.toThrow('unreadable');
});

test('an abandoned download closes the file that is being read', async () => {
  const endless = new Readable({
    read: function () {
      this.push(Buffer.alloc(65_536));
    },
  });
  const closed = once(endless, 'close').catch(() => undefined);
  let bytes = 0;
  for await (const piece of zipArchive([{ name: 'a', content: () => endless }])) if ((bytes += piece.length) > 100_000) break;
  await closed;
  expect(endless.destroyed).toBe(true);
});
