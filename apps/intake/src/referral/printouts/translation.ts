import { isMap, isScalar, LineCounter, parseDocument } from 'yaml';

const TEXT_KEYS = [
  ...(['rights.title', 'rights.intro', 'rights.safety', 'rights.contact'] as const),
  ...(['rights.choice.heading', 'rights.choice', 'rights.help.heading', 'rights.help', 'rights.time.heading', 'rights.time'] as const),
  ...(['rights.justice.heading', 'rights.justice', 'rights.stay.heading', 'rights.stay', 'rights.data.heading', 'rights.data'] as const),
  ...(['letter.title', 'letter.reference', 'letter.decided', 'letter.reasons.heading', 'letter.reasons', 'letter.received'] as const),
  ...(['letter.reasonable-grounds', 'letter.confirmed', 'letter.refused', 'letter.step-positive', 'letter.step-negative'] as const),
  ...(['letter.next.heading', 'letter.reflection', 'letter.review-until', 'letter.review', 'letter.court', 'letter.help'] as const),
] as const;
/** Texts that a translation made for an earlier version lacks. They are then printed in English. */
const LATER_TEXTS = {
  'letter.review-period': 'Time limit: {period}.',
  'letter.review-working-days': 'Time limit in working days: {count}.',
  'letter.review-body': 'Send your request to: {body}.',
  'letter.review-allowed': 'Your request for a review was successful. The refusal no longer applies, and a new decision will follow.',
  'letter.review-dismissed': 'Your request for a review was dismissed. The refusal still applies.',
  'letter.set-aside.title': 'Set aside: this decision no longer applies',
  'letter.set-aside': 'This refusal was set aside on {date}. It no longer applies.',
};

export type TextKey = (typeof TEXT_KEYS)[number] | keyof typeof LATER_TEXTS;

const PLACEHOLDERS: Readonly<Partial<Record<string, readonly string[]>>> = {
  'letter.reference': ['{reference}'],
  'letter.decided': ['{body}', '{date}'],
  'letter.reflection': ['{date}'],
  'letter.review-until': ['{date}'],
  'letter.review-period': ['{period}'],
  'letter.review-working-days': ['{count}'],
  'letter.review-body': ['{body}'],
  'letter.set-aside': ['{date}'],
};

/** The texts that every language file of one kind must contain. */
export interface Template<Key extends string> {
  readonly keys: readonly Key[];
  /** Texts that a file may leave out. */
  readonly defaults?: Readonly<Partial<Record<Key, string>>>;
  readonly placeholders: Readonly<Partial<Record<string, readonly string[]>>>;
}

export const PRINTOUTS: Template<TextKey> = { keys: TEXT_KEYS, defaults: LATER_TEXTS, placeholders: PLACEHOLDERS };

const keysOf = ({ keys }: Template<string>): string[] => ['name', 'direction', ...keys];

/** One language file: by default, the rights sheet and the decision letter. */
export interface Translation<Key extends string = TextKey> {
  /** A BCP 47 tag. */
  readonly language: string;
  /** The language's own name. */
  readonly name: string;
  readonly direction: 'ltr' | 'rtl';
  readonly texts: Readonly<Record<Key, string>>;
}

/** The translations, by language tag. */
export type Translations = ReadonlyMap<string, Translation>;

export class FaultyTranslation extends Error {
  constructor(file: string, causes: readonly string[]) {
    super(`The translation ${file} cannot be used: ${causes.join('; ')}`);
  }
}

function entryProblem(template: Template<string>, key: string, text: string): string | undefined {
  if (!keysOf(template).includes(key) && !Object.hasOwn(template.defaults ?? {}, key))
    return `"${key}" is not a key of the template: keep the keys in English`;
  if (text === '') return `"${key}" has no text`;
  if (key === 'direction' && !/^(ltr|rtl)$/i.test(text)) return `"direction" must be ltr or rtl, not "${text}"`;
  const expected = template.placeholders[key] ?? [];
  const found: readonly string[] = text.match(/\{[^{}]*\}/g) ?? [];
  const missing = expected.find((placeholder) => !found.includes(placeholder));
  if (missing !== undefined) return `"${key}" must contain ${missing}, untranslated`;
  const unknown = found.find((placeholder) => !expected.includes(placeholder));
  return unknown === undefined ? undefined : `"${key}" contains ${unknown}, which is never filled in`;
}

/** Reads one translation file. Every text is required, because the person may be unable to read a fallback language. */
export function parseTranslation<Key extends string>(
  template: Template<Key>,
  file: string,
  language: string,
  yaml: string,
): Translation<Key> {
  const lineCounter = new LineCounter();
  const at = (offset = 0): string => `line ${String(lineCounter.linePos(offset).line)}`;
  // The failsafe schema keeps every value as text, so that a name such as "No" does not become a boolean.
  const { contents, errors } = parseDocument(yaml.replaceAll(/\r\n?/g, '\n'), { schema: 'failsafe', lineCounter, prettyErrors: false });
  const [syntax] = errors;
  if (syntax !== undefined)
    throw new FaultyTranslation(file, [`${at(syntax.pos[0])}: ${syntax.message}. Keep the template's layout and indent with spaces`]);
  if (!isMap(contents)) throw new FaultyTranslation(file, ['it has no keys: start from the template, en.yaml']);
  const entries = contents.items.map(({ key, value }) => ({
    key: String(key),
    text: isScalar(value) ? String(value.value).trim() : '',
    line: at(key.range[0]),
  }));
  const missing = keysOf(template).filter((key) => !entries.some((entry) => entry.key === key));
  const causes = [
    ...entries.flatMap(({ key, text, line }) => {
      const problem = entryProblem(template, key, text);
      return problem === undefined ? [] : [`${line}: ${problem}`];
    }),
    ...(missing.length === 0 ? [] : [`these keys are missing: ${missing.join(', ')}`]),
  ];
  if (causes.length > 0) throw new FaultyTranslation(file, causes);
  const { name = '', direction = '', ...texts } = Object.fromEntries(entries.map(({ key, text }) => [key, text]));
  return {
    language,
    name,
    direction: direction.toLowerCase() as Translation['direction'],
    texts: { ...template.defaults, ...texts } as Translation<Key>['texts'],
  };
}
