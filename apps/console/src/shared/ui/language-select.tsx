import { useLanguages } from './languages.js';
import { SearchedSelect } from './searched-select.js';
import type { SearchedField } from './searched-select.js';

/** A searchable multi-select of languages. */
export function LanguageSelect(field: SearchedField) {
  return <SearchedSelect {...field} data={useLanguages(field.value)} />;
}
