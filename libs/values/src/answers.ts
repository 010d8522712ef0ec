import { isDoubted, plainText, textKey, wordTable } from './text.js';

const YES_NO = wordTable({
  yes: '1|1.0|true|yes|y|x|checked|ja|j|wahr|oui|vrai|sí|verdadero|da|adevărat|po|evet|doğru|да|истина|так|істина|نعم',
  no: '0|0.0|false|no|n|unchecked|nein|falsch|non|faux|falso|nu|fals|jo|hayır|yanlış|нет|ложь|ні|хибність|لا',
});

/** Parses a tick box or a yes/no answer. "no?" counts as unanswered, but "yes?" counts as yes, because it reports a risk. */
export function parseYesNo(text: string): boolean | undefined {
  const plain = plainText(text);
  if (/^[✓✔☑☒✅]\ufe0f?$/u.test(plain)) return true;
  if (plain === '☐') return false;
  // Checks numbers first. Lookup keys drop punctuation, so 10 would be mistaken for 1.0.
  if (/\d/.test(plain) && !/^[01]([.,]0)?\??$/.test(plain)) return undefined;
  const answer = YES_NO.get(textKey(plain));
  return answer === undefined || (answer === 'no' && isDoubted(text)) ? undefined : answer === 'yes';
}

const GENDERS = wordTable({
  feminine:
    'f|w|female|feminine|woman|girl|weiblich|weibl|frau|femme|féminin|fille|mujer|femenino|femenina|feminin|femeie|femër|grua|' +
    'kadın|kız|k|ж|жен|женский|женщина|жін|жіноча|жінка|أنثى|امرأة',
  masculine:
    'm|male|masculine|man|boy|männlich|maennlich|männl|mann|homme|masculin|garçon|hombre|masculino|varón|bărbat|mashkull|burrë|' +
    'erkek|e|м|муж|мужской|мужчина|ч|чол|чоловіча|чоловік|ذكر|رجل',
  'trans-feminine': 'trans-feminine|transgender feminine|trans woman|transgender woman|trans female|transfrau|femme trans|mujer trans',
  'trans-masculine': 'trans-masculine|transgender masculine|trans man|transgender man|trans male|transmann|homme trans|hombre trans',
  'non-conforming': 'non-conforming|non-binary|divers|d|nicht-binär|non binaire|no binario|небинарный|небінарна',
});

/** A gender as the fact vocabulary names it. */
export const parseGender = (text: string): string | undefined => (isDoubted(text) ? undefined : GENDERS.get(textKey(text)));

/** Spanish registers write H (hombre) and M (mujer), and French ones H (homme) and F. In a column with an H, the letter M is ambiguous. */
export function genderLetters(column: readonly string[]): Readonly<Record<string, string>> {
  const letters = new Set(column.map(textKey));
  if (!letters.has('h')) return {};
  return letters.has('f') && letters.has('m') ? {} : { h: 'masculine', m: 'feminine' };
}

const NOT_KNOWN = wordTable({
  phrase:
    'unknown|not known|not available|not applicable|not specified|not stated|not provided|not recorded|unspecified|no data|missing|' +
    'don’t know|tbd|tbc|unbekannt|nicht bekannt|keine angabe|ohne angabe|ungeklärt|inconnu|inconnue|non connu|non renseigné|' +
    'non disponible|desconocido|desconocida|no consta|sin datos|no se sabe|necunoscut|necunoscută|nu se știe|e panjohur|i panjohur|' +
    'panjohur|nuk dihet|bilinmiyor|belirsiz|неизвестно|неизвестен|неизвестна|нет данных|не указано|невідомо|немає даних|не вказано|' +
    'غير معروف|غير متوفر|مجهول',
  // Without their punctuation these are also names and codes: Na, Nan, NA for Namibia.
  abbreviation: 'na|nk|nd|nr|nc|ka|unk|nan|null|нд',
});

/**
 * Whether a cell says that its value is not known. With `hasShortWords`, the column holds names or codes, so "n/a" counts but "NA" does
 * not.
 */
export function isNotKnown(text: string, hasShortWords = false): boolean {
  if (text.length > 40) return false;
  const plain = plainText(text);
  if (/^([-._…/ ]+|[?؟]{1,2})$/.test(plain)) return true;
  // A spreadsheet's #N/A is a failed formula, which may hide a value.
  if (plain.startsWith('#')) return false;
  const kind = NOT_KNOWN.get(textKey(plain));
  return kind === 'phrase' || (kind === 'abbreviation' && (!hasShortWords || /^\p{L}[./]/u.test(plain) || /^(NaN|NULL)$/.test(plain)));
}

const NONE = wordTable({ none: 'none|nil|kein|keine|keiner|ohne|aucun|aucune|néant|sans|ninguno|ninguna|nu are|nuk ka|yok|немає|لا يوجد' });

/** Whether a cell means "none", for example that the person has no telephone. */
export const isNone = (text: string): boolean => NONE.has(textKey(text)) || parseYesNo(text) === false;
