import { useTranslation } from 'react-i18next';

/** ISO 639-1: whatever somebody may speak. */
const CODES =
  `aa ab af ak am an ar as av ay az ba be bg bi bm bn bo br bs ca ce ch co cs cu cv cy da de dv dz ee el en eo es et eu fa ff fi fj fo fr fy
  ga gd gl gn gu gv ha he hi ho hr ht hu hy hz id ig ii ik io is it iu ja jv ka kg ki kj kk kl km kn ko kr ks ku kv kw ky la lb lg li ln lo lt lu lv mg mh
  mi mk ml mn mr ms mt my na nb nd ne ng nl nn nr nv ny oc oj om or os pa pi pl ps pt qu rm rn ro ru rw sa sc sd se sg si sk sl sm sn so sq sr ss st su sv
  sw ta te tg th ti tk tl tn to tr ts tt tw ty ug uk ur uz ve vi vo wa wo xh yi yo za zh zu`.split(/\s+/);

/** Languages to choose from, by the names that the reader's own language has for them; `more` are there too. */
export function useLanguages(more: readonly string[]): { readonly value: string; readonly label: string }[] {
  const { language } = useTranslation().i18n;
  const names = new Intl.DisplayNames(language, { type: 'language' });
  const named = [...more, ...CODES].map((code) => ({ value: code, label: names.of(code) ?? code }));
  const isFirst = ({ value, label }: (typeof named)[number], index: number): boolean =>
    named.findIndex((other) => other.label === label) === index && (more.includes(value) || label !== value);
  // Two codes may have one name, and a browser may know none.
  return named.filter(isFirst).sort((a, b) => a.label.localeCompare(b.label, language));
}
