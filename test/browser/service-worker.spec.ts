import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';

const CACHED = '<script src="/assets/a.js">';
const NEWER = '<script src="/assets/b.js">';

test.each([
  [502, 'Bad gateway', CACHED, CACHED, 2],
  [429, 'Too many', CACHED, CACHED, 2],
  [403, 'Forbidden', 'Forbidden', CACHED, 2],
  [200, 'Hotel network', 'Hotel network', CACHED, 2],
  [200, NEWER, NEWER, NEWER, 1],
])('only a newer console replaces the cached one: %i %s', async (status, body, shown, kept, count) => {
  const files = new Map([
    ['/', new Response(CACHED)],
    ['/assets/a.js', new Response('')],
  ]);
  const cache = Object.assign(files, { match: files.get.bind(files), put: files.set.bind(files) });
  const browser = { self: new EventTarget(), caches: { open: () => cache }, fetch: () => new Response(body, { status }) };
  const answer = (await runInNewContext(`${readFileSync('apps/console/public/sw.js', 'utf8')}; page('/')`, browser)) as Response;
  expect([await answer.clone().text(), await files.get('/')?.text(), files.size]).toEqual([shown, kept, count]);
});
