import { readdirSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import type { Plugin } from 'vite';

const SRC = join(import.meta.dirname, 'src');
const VOCABULARY = join(import.meta.dirname, '../../libs/contracts/src/vocabulary/strings');
const INDEX = 'virtual:catalogues';
const BUNDLE = /^\0catalogues\/(\w+)-([\w-]+)$/;

/** Namespaces that a first screen waits for. Every other namespace is bundled with the rest of its layer. */
const FIRST_BUNDLES: Readonly<Record<string, readonly string[]>> = {
  frame: ['app', 'terms'],
  worklist: ['officer', 'oversight'],
  'alert-list': ['alerts', 'alert-titles'],
  requests: ['partner'],
  'referral-lists': ['referral', 'referral-form', 'referral-mechanism', 'referral-queue', 'record-form', 'sent-referrals'],
  system: ['operator'],
  retention: ['protection'],
  'audit-log': ['record'],
  world: ['world'],
};

interface Catalogue {
  readonly namespace: string;
  /** Holds one JSON file for each language. */
  readonly folder: string;
  readonly bundle: string;
}

function catalogue(namespace: string, folder: string, layer: string): Catalogue {
  const first = Object.entries(FIRST_BUNDLES).find(([, namespaces]) => namespaces.includes(namespace));
  return { namespace, folder, bundle: first?.[0] ?? layer };
}

const CATALOGUES: readonly Catalogue[] = [
  ...readdirSync(SRC, { recursive: true, encoding: 'utf8' })
    .filter((path) => basename(path) === 'strings')
    .sort()
    .map((path) => catalogue(basename(dirname(path)), join(SRC, path), path.split(sep)[0] ?? '')),
  ...readdirSync(VOCABULARY).map((name) => catalogue(name, join(VOCABULARY, name), 'shared')),
];

/** The name of the chunk that holds a namespace in one language. */
export const chunkOf = (namespace: string, language: string): string =>
  `${language}-${CATALOGUES.find((each) => each.namespace === namespace)?.bundle ?? ''}`;

function indexModule(): string {
  const languages = readdirSync(join(VOCABULARY, 'terms')).map((file) => basename(file, '.json'));
  const bundles = [...new Set(CATALOGUES.map(({ bundle }) => bundle))].map((name) => {
    const namespaces = CATALOGUES.filter(({ bundle }) => bundle === name).map(({ namespace }) => namespace);
    const loaders = languages.map((language) => `${language}: () => import(${JSON.stringify(`\0catalogues/${language}-${name}`)})`);
    return `{ namespaces: ${JSON.stringify(namespaces)}, load: { ${loaders.join(', ')} } }`;
  });
  return `export default [${bundles.join(', ')}];`;
}

function bundleModule(language: string, name: string): string {
  const members = CATALOGUES.filter(({ bundle }) => bundle === name);
  return [
    ...members.map(({ folder }, at) => `import strings${at} from ${JSON.stringify(join(folder, `${language}.json`))};`),
    `export default { ${members.map(({ namespace }, at) => `${JSON.stringify(namespace)}: strings${at}`).join(', ')} };`,
  ].join('\n');
}

/** Bundles translations by layer and language. A case page uses a dozen namespaces, and would otherwise fetch each one separately. */
export const catalogues: Plugin = {
  name: 'catalogues',
  resolveId: (source) => (source === INDEX ? `\0${INDEX}` : BUNDLE.exec(source)?.[0]),
  load(id) {
    if (id === `\0${INDEX}`) return indexModule();
    const [, language, name] = BUNDLE.exec(id) ?? [];
    return language === undefined || name === undefined ? undefined : bundleModule(language, name);
  },
};
