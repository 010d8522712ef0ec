import { Turns } from './turns.js';

const BUSY = { slug: 'service-unavailable', status: 503, detail: 'busy' };

test('three callers wait and run in order, and a fourth is refused', async () => {
  const turns = new Turns('busy', 600_000);
  const endFirst = await turns.take();
  const seen: string[] = [];
  const waiting = ['a', 'b', 'c'].map(async (name) => {
    const end = await turns.take();
    seen.push(name);
    await new Promise(setImmediate);
    seen.push(name);
    end();
  });
  await expect(turns.take()).rejects.toMatchObject(BUSY);
  expect(seen).toEqual([]);
  endFirst();
  await Promise.all(waiting);
  expect(seen.join('')).toBe('aabbcc');
});

test('a caller that waits too long is refused, without admitting others early or blocking them later', async () => {
  const turns = new Turns('busy', 1);
  const end = await turns.take();
  for (let tried = 0; tried < 5; tried += 1) await expect(turns.take()).rejects.toMatchObject(BUSY);
  end();
  await expect(turns.take()).resolves.toEqual(expect.any(Function));
});
