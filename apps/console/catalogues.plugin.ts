import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { isLanguage, PERSON_LANGUAGES } from '../../libs/contracts/src/vocabulary/languages.js';

const SRC = join(import.meta.dirname, 'src');
const VOCABULARY = join(import.meta.dirname, '../../libs/contracts/src/vocabulary/strings');
const INDEX = 'virtual:catalogues';
const BUNDLE = /^\0catalogues\/(\w+)-([\w-]+)$/;

/** Namespaces that a start screen needs. Every other namespace is bundled with the rest of its layer. */
const FIRST_BUNDLES: Readonly<Record<string, readonly string[]>> = {
  frame: ['app', 'terms'],
  worklist: ['officer', 'oversight'],
  overview: ['dashboard'],
  'alert-list': ['alerts', 'alert-titles'],
  assessor: ['assessor'],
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

/** A language that only the person reads has files for few namespaces. In any other language, a missing file fails the build. */
const membersOf = (name: string, language: string): Catalogue[] =>
  CATALOGUES.filter(({ bundle, folder }) => bundle === name && (isLanguage(language) || existsSync(join(folder, `${language}.json`))));

function indexModule(): string {
  const bundles = [...new Set(CATALOGUES.map(({ bundle }) => bundle))].map((name) => {
    const namespaces = CATALOGUES.filter(({ bundle }) => bundle === name).map(({ namespace }) => namespace);
    const languages = PERSON_LANGUAGES.filter((language) => membersOf(name, language).length > 0);
    const loaders = languages.map((language) => `${language}: () => import(${JSON.stringify(`\0catalogues/${language}-${name}`)})`);
    return `{ namespaces: ${JSON.stringify(namespaces)}, load: { ${loaders.join(', ')} } }`;
  });
  return `export default [${bundles.join(', ')}];`;
}

function bundleModule(language: string, name: string): string {
  const members = membersOf(name, language);
  return [
    ...members.map(({ folder }, at) => `import strings${at} from ${JSON.stringify(join(folder, `${language}.json`))};`),
    `export default { ${members.map(({ namespace }, at) => `${JSON.stringify(namespace)}: strings${at}`).join(', ')} };`,
  ].join('\n');
}

function digestOfCatalogues(): string {
  const hash = createHash('sha256');
  for (const { bundle, namespace, folder } of CATALOGUES)
    for (const file of readdirSync(folder).sort()) hash.update(`${bundle} ${namespace} ${file}`).update(readFileSync(join(folder, file)));
  return hash.digest('hex').slice(0, 12);
}

const DIGEST = digestOfCatalogues();

/**
 * Names a chunk of translations, which imports nothing. All of them share one digest, because the entry script lists them and separate
 * hashes do not compress.
 */
export const catalogueFileOf = ({ facadeModuleId }: Rolldown.PreRenderedChunk): string | undefined =>
  BUNDLE.test(facadeModuleId ?? '') ? `assets/[name]-${DIGEST}.js` : undefined;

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
