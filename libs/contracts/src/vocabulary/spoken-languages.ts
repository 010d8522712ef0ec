/** The ISO 639 code for uncoded languages. Two people with this code do not count as sharing a language. */
export const OTHER_LANGUAGE = 'mis';

/** Language names that browsers lack, or for which they have an outdated or offensive name. */
const NAMES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  bin: {
    ar: 'الإيدو (البيني)',
    de: 'Edo (Bini)',
    en: 'Edo (Bini)',
    es: 'edo (bini)',
    fr: 'édo (bini)',
    ro: 'edo (bini)',
    ru: 'эдо (бини)',
    sq: 'edo (bini)',
    tr: 'Edo (Bini)',
    uk: 'едо (біні)',
    vi: 'Tiếng Edo (Bini)',
  },
  pcm: {
    ar: 'البيدجن النيجيرية',
    de: 'Nigerianisches Pidgin',
    en: 'Nigerian Pidgin',
    es: 'pidgin nigeriano',
    fr: 'pidgin nigérian',
    ro: 'pidgin nigerian',
    ru: 'нигерийский пиджин',
    sq: 'pixhin nigerian',
    tr: 'Nijerya Pidgin dili',
    uk: 'нігерійський піджин',
    vi: 'Tiếng Pidgin Nigeria',
  },
  prs: {
    ar: 'الدارية',
    de: 'Dari',
    en: 'Dari',
    es: 'darí',
    fr: 'dari',
    ro: 'dari',
    ru: 'дари',
    sq: 'darisht',
    tr: 'Darice',
    uk: 'дарі',
    vi: 'Tiếng Dari',
  },
  rom: {
    ar: 'الرومنية (لغة الروما)',
    de: 'Romanes',
    en: 'Romani',
    es: 'romaní',
    fr: 'romani',
    ro: 'romani',
    ru: 'романи',
    sq: 'romisht',
    tr: 'Romanca',
    uk: 'ромська',
    vi: 'Tiếng Romani',
  },
  [OTHER_LANGUAGE]: {
    ar: 'لغة أخرى',
    de: 'Andere Sprache',
    en: 'Other language',
    es: 'otro idioma',
    fr: 'autre langue',
    ro: 'altă limbă',
    ru: 'другой язык',
    sq: 'gjuhë tjetër',
    tr: 'Başka bir dil',
    uk: 'інша мова',
    vi: 'Ngôn ngữ khác',
  },
};

/** Languages offered in addition to the two-letter codes. */
export const FURTHER_LANGUAGES: readonly string[] = Object.keys(NAMES);

/** Returns a function that names languages in `language`. An unknown code is returned as it is. */
export function languageNamesIn(language: string): (code: string) => string {
  const names = new Intl.DisplayNames(language, { type: 'language' });
  return (code) => NAMES[code]?.[language] ?? names.of(code) ?? code;
}

/** Removes the script and region. Dari counts as Persian, under which it has been recorded and offered so far. */
export function primaryLanguageOf(code: string): string {
  const [primary = code] = code.split('-');
  return primary === 'prs' ? 'fa' : primary;
}
