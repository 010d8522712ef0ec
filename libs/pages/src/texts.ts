import { readFileSync } from 'node:fs';
import type { PersonLanguage } from '@safeguard/contracts';
import { LANGUAGES } from './language.js';
import type { Language } from './language.js';

type Strings = Readonly<Record<string, string>>;

/** Reads the translations in the `strings` folder beside a module. They have the console's format: flat keys and `{{placeholders}}`. */
export const stringsBeside = (moduleUrl: string, language: PersonLanguage): Strings =>
  JSON.parse(readFileSync(new URL(`./strings/${language}.json`, moduleUrl), 'utf8')) as Strings;

export type Texts = (key: string) => string;

/** Returns a lookup function for the translations beside a module, for a page that computes its keys. */
export function textsBeside(moduleUrl: string, language: Language): Texts {
  const texts = stringsBeside(moduleUrl, language);
  return (key) => texts[key] ?? key;
}

/** The type of a catalogue, derived from its English file. The key `reasons.other` becomes the member `other` of `reasons`. */
export type Grouped<English> = {
  readonly [Key in keyof English as Key extends `${infer Group}.${string}` ? Group : Key]: Key extends `${infer Group}.${string}`
    ? { readonly [Member in keyof English as Member extends `${Group}.${infer Name}` ? Name : never]: string }
    : string;
};

function grouped(strings: Strings): object {
  const catalogue: Record<string, string | Strings> = {};
  for (const [key, text] of Object.entries(strings)) {
    const [group = key, ...rest] = key.split('.');
    catalogue[group] = rest.length === 0 ? text : { ...(catalogue[group] as Strings | undefined), [rest.join('.')]: text };
  }
  return catalogue;
}

/** Reads the same file for code whose keys the compiler checks. */
export const catalogueBeside = <English>(moduleUrl: string, language: PersonLanguage): Grouped<English> =>
  grouped(stringsBeside(moduleUrl, language)) as Grouped<English>;

/** Reads that catalogue in every language of the staff. */
export const cataloguesBeside = <English>(moduleUrl: string): Readonly<Record<Language, Grouped<English>>> =>
  Object.fromEntries(LANGUAGES.map((language) => [language, catalogueBeside(moduleUrl, language)])) as Record<Language, Grouped<English>>;

/** Replaces each `{{name}}` with its value. */
export const fillPlaceholders = (text: string, values: Readonly<Record<string, string | number>>): string =>
  text.replace(/\{\{(\w+)\}\}/g, (whole, name: string) => String(values[name] ?? whole));
