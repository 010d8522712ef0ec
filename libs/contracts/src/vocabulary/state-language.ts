import { isLanguage } from './languages.js';
import type { Language } from './languages.js';

/** Returns a State's most widely used language according to Unicode's locale data, if the console has that language. */
export function languageOfState(state: string): Language | undefined {
  const { language } = new Intl.Locale('und', { region: state }).maximize();
  return isLanguage(language) ? language : undefined;
}
