import { chooseLanguage, firstSupportedLanguage, chooseLanguageForPerson } from './language.js';

test.each([
  [{ 'accept-language': 'it-CH,ar;q=0.4,fr;q=0.8' }, 'fr'],
  [{ 'accept-language': 'uk-UA,uk' }, 'uk'],
  [{ 'accept-language': 'de-AT' }, 'de'],
  [{ 'accept-language': 'vi, it' }, 'en'],
  [{ 'accept-language': 'rom, tr;q=0.5' }, 'tr'], // Romani is not Romanian.
  [{}, 'en'],
  [{ cookie: 'a=b; page-language=sq', 'accept-language': 'fr' }, 'sq'],
  [{ cookie: 'page-language=xx', 'accept-language': 'tr' }, 'tr'],
] as const)('reads %j as %s', (headers, language) => {
  expect(chooseLanguage({ headers })).toBe(language);
});

test('a language chosen now overrides an earlier choice', () => {
  const headers = { cookie: 'page-language=sq' };
  expect(chooseLanguage({ url: '/auth/sign-in?return_to=/&lang=ar', headers })).toBe('ar');
  expect(chooseLanguage({ url: '/auth/sign-in?lang=xx', headers })).toBe('sq');
});

test('a person’s recorded languages override their browser, and their own choice overrides both', () => {
  const headers = { 'accept-language': 'fr' };
  expect(chooseLanguageForPerson({ headers }, ['ka', 'uk-UA'])).toBe('uk');
  expect(chooseLanguageForPerson({ url: '/api/answers/x?lang=ar', headers }, ['uk'])).toBe('ar');
  expect(chooseLanguageForPerson({ headers }, ['ka'])).toBe('fr');
  expect(firstSupportedLanguage(['ka'])).toBeUndefined();
});
