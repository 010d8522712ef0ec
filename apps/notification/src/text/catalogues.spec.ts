import { CATALOGUES } from './catalogues.js';
import { LANGUAGES } from '@safeguard/pages';

/** Returns every sentence with its key path. */
function sentences(value: object, path = ''): [string, unknown][] {
  return Object.entries(value).flatMap(([key, each]: [string, unknown]) =>
    typeof each === 'object' && each !== null ? sentences(each, `${path}${key}.`) : [[`${path}${key}`, each] as [string, unknown]],
  );
}

const english = new Map(sentences(CATALOGUES.en));
const placeholders = (sentence: unknown): number => String(sentence).split('{{count}}').length - 1;
const SCRIPTS: Readonly<Record<string, RegExp>> = { uk: /\p{Script=Cyrillic}/u, ru: /\p{Script=Cyrillic}/u, ar: /\p{Script=Arabic}/u };

test.each(LANGUAGES)('%s has every English key, with the same placeholders', (language) => {
  const translated = new Map(sentences(CATALOGUES[language]));
  expect([...translated.keys()].sort()).toEqual([...english.keys()].sort());
  for (const [key, sentence] of translated) {
    expect({ key, is: typeof sentence === 'string' && sentence.trim() !== '' }).toEqual({ key, is: true });
    expect({ key, places: placeholders(sentence) }).toEqual({ key, places: placeholders(english.get(key)) });
    const script = SCRIPTS[language];
    if (script !== undefined) expect({ key, inScript: script.test(String(sentence)) }).toEqual({ key, inScript: true });
  }
});

test.each(LANGUAGES.filter((language) => language !== 'en'))('%s has no sentence left in English', (language) => {
  const same = sentences(CATALOGUES[language]).filter(([key, sentence]) => sentence === english.get(key) && key !== 'states.draft');
  expect(same).toEqual([]);
});
