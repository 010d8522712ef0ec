import { FURTHER_LANGUAGES, languageNamesIn, OTHER_LANGUAGE } from '@safeguard/vocabulary/spoken-languages';
import { useTranslation } from 'react-i18next';

/** ISO 639-1, without classical and constructed languages. */
const CODES =
  `aa ab af ak am an ar as av ay az ba be bg bi bm bn bo br bs ca ce ch co cs cv cy da de dv dz ee el en es et eu fa ff fi fj fo fr fy
  ga gd gl gn gu gv ha he hi ho hr ht hu hy hz id ig ii ik is it iu ja jv ka kg ki kj kk kl km kn ko kr ks ku kv kw ky lb lg li ln lo lt lu lv mg mh
  mi mk ml mn mr ms mt my na nb nd ne ng nl nn nr nv ny oc oj om or os pa pl ps pt qu rm rn ro ru rw sc sd se sg si sk sl sm sn so sq sr ss st su sv
  sw ta te tg th ti tk tl tn to tr ts tt tw ty ug uk ur uz ve vi wa wo xh yi yo za zh zu`.split(/\s+/);

/** Returns language options, named in the user's language. The codes in `more` are always included. */
export function useLanguages(more: readonly string[]): { readonly value: string; readonly label: string }[] {
  const { language } = useTranslation().i18n;
  const nameOf = languageNamesIn(language);
  const named = [...more, ...CODES, ...FURTHER_LANGUAGES].map((code) => ({ value: code, label: nameOf(code) }));
  const isFirst = ({ value, label }: (typeof named)[number], index: number): boolean =>
    named.findIndex((other) => other.label === label) === index && (more.includes(value) || label !== value);
  // Drop duplicate and unnamed options: two codes may share a name, and a browser may have no name for a code.
  return named
    .filter(isFirst)
    .sort((a, b) => Number(a.value === OTHER_LANGUAGE) - Number(b.value === OTHER_LANGUAGE) || a.label.localeCompare(b.label, language));
}
