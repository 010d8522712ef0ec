import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';

const KEPT = '<script src="/assets/a.js">';
const NEWER = '<script src="/assets/b.js">';

test.each([
  [502, 'Bad gateway', KEPT, KEPT, 2],
  [429, 'Too many', KEPT, KEPT, 2],
  [403, 'Forbidden', 'Forbidden', KEPT, 2],
  [200, 'Hotel network', 'Hotel network', KEPT, 2],
  [200, NEWER, NEWER, NEWER, 1],
])('only a newer console takes the place of the one on the device: %i %s', async (status, body, shown, kept, count) => {
  const files = new Map([
    ['/', new Response(KEPT)],
    ['/assets/a.js', new Response('')],
  ]);
  const cache = Object.assign(files, { match: files.get.bind(files), put: files.set.bind(files) });
  const browser = { self: new EventTarget(), caches: { open: () => cache }, fetch: () => new Response(body, { status }) };
  const answer = (await runInNewContext(`${readFileSync('apps/console/public/sw.js', 'utf8')}; page('/')`, browser)) as Response;
  expect([await answer.clone().text(), await files.get('/')?.text(), files.size]).toEqual([shown, kept, count]);
});
