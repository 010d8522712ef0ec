import { useLanguages } from './languages.js';
import { SearchedSelect } from './searched-select.js';
import type { SearchedField } from './searched-select.js';

/** Any number of languages, found by typing their names. */
export function LanguageSelect(field: SearchedField) {
  return <SearchedSelect {...field} data={useLanguages(field.value)} />;
}
