import { textKey, wordTable } from '@safeguard/values';

const TOTALS = wordTable({
  total:
    'total|totals|grand total|subtotal|sum|overall|world|all countries|total all countries|insgesamt|gesamt|summe|welt|ensemble|' +
    'total général|total general|monde|mundo|gjithsej|toplam|всего|итого|усього|разом|المجموع|الإجمالي',
  breakdown: 'all|both|both sexes|all sexes|all ages|all persons|persons|t|sex_t|btsx|alle|tous|todos|ambos sexos',
});

const TITLES = wordTable({
  year: 'year|years|yr|data year|reference year|time|time period|period|jahr|année|año|anul|viti|yıl|год|рік|السنة',
  value: 'value|obs value|observation value|wert|valeur|valor|valoare|vlera|değer|значение|значення|القيمة',
});
const NO_MEASURE = /^(?:no|nr|#)\.?$|(?:^|[^a-z])(?:rank|ranking|rang|code|id|m49|iso|edition|year|error|bound)$/i;
const NOTES = /notes?\b|about|read ?me|meta|contents|coverage|method|definition|legend|sources?\b|cover\b|hinweis|notas/i;

const meaningIn = <T>(table: ReadonlyMap<string, T>, text: string): T | undefined =>
  text.length > 40 ? undefined : table.get(textKey(text));

/** A name in the country column that stands for a sum of countries. */
export const isTotalRow = (name: string): boolean => meaningIn(TOTALS, name) === 'total';
/** The entry of a breakdown, such as sex or age, that covers all others. */
export const isWholeBreakdown = (text: string): boolean => meaningIn(TOTALS, text) !== undefined;
export const isYearTitle = (title: string): boolean => meaningIn(TITLES, title) === 'year';
export const isValueTitle = (title: string): boolean => meaningIn(TITLES, title) === 'value';
/** A column of numbers that only rank, identify or date the rows. */
export const isNoMeasure = (title: string): boolean => NO_MEASURE.test(title);
export const isNotesSheet = (name: string): boolean => NOTES.test(name);
