import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { anchorsOf, localLinksOf } from './markdown.js';
import { filesIn } from './repository-files.js';

const SOURCE_FOLDERS = ['apps', 'libs', 'deploy', 'test'];
const PAGES = [...readdirSync('.').filter((name) => name.endsWith('.md')), ...filesIn(['docs', ...SOURCE_FOLDERS], /\.md$/)];
const read = (file: string) => readFileSync(file, 'utf8');

const anchors = new Map<string, string[]>();
function exists(file: string, anchor?: string) {
  if (!existsSync(file)) return false;
  if (anchor === undefined || !file.endsWith('.md')) return true;
  if (!anchors.has(file)) anchors.set(file, anchorsOf(read(file)));
  return anchors.get(file)!.includes(anchor);
}

function targetOf(page: string, link: string) {
  const [path, anchor] = decodeURI(link).split('#');
  return { file: path ? join(dirname(page), path) : page, anchor };
}

const brokenLinks = (page: string, markdown: string) =>
  localLinksOf(markdown).filter((link) => {
    const { file, anchor } = targetOf(page, link);
    return !exists(file, anchor);
  });

test('finds missing files, images and anchors, but ignores code and external links', () => {
  const markdown = '[a](none.md) ![b](none.webp) [c](#none) [d](#operation) [e](../README.md) `[f](none.md)` [g](https://example.org)';
  expect(brokenLinks('docs/limits.md', markdown)).toEqual(['none.md', 'none.webp', '#none']);
});

test('every link in a Markdown page leads to an existing file and heading', () => {
  expect(PAGES.flatMap((page) => brokenLinks(page, read(page)).map((link) => `${page}: ${link}`))).toEqual([]);
});

test('the index links to every page of the manual', () => {
  const linked = localLinksOf(read('docs/README.md')).map((link) => targetOf('docs/README.md', link).file);
  expect(filesIn(['docs'], /^docs\/(?!decisions\/|README).*\.md$/).filter((page) => !linked.includes(page))).toEqual([]);
});

test('every page that source files cite exists, with the cited heading', () => {
  const sources = ['docker-compose.yml', ...filesIn(SOURCE_FOLDERS, /^(?!test\/docs\/).*\.(tsx?|mjs|sql|yaml)$/)];
  const broken = sources.flatMap((source) =>
    [...read(source).matchAll(/\b(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)]
      .filter(([, file = '', anchor]) => !exists(file, anchor))
      .map(([citation]) => `${source}: ${citation}`),
  );
  expect(broken).toEqual([]);
});
