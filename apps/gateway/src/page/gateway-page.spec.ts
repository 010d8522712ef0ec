import { fillPlaceholders, LANGUAGES } from '@safeguard/pages';
import { laterPage, tooLargePage } from '../proxy/letter-links.js';
import { cardOutagePage, gateOutagePage, notSentPage, wrongAddressPage } from '../proxy/neutral-pages.js';
import { choicePage, failurePage } from '../sign-in/sign-in-pages.js';
import type { Failure } from './catalogues.js';
import { CATALOGUES } from './catalogues.js';
import { localeOf, personLocaleOf } from './gateway-page.js';

/** Lists every sentence of a catalogue with its key path. */
const sentences = (value: object, above = ''): [string, string][] =>
  Object.entries(value).flatMap(([name, each]: [string, string | object]) =>
    typeof each === 'string' ? [[`${above}${name}`, each]] : sentences(each, `${above}${name}.`),
  );

test.each(LANGUAGES)('%s: every gateway page is fully translated and has the right text direction', (language) => {
  const locale = localeOf({ headers: { 'accept-language': `${language}-XX` } });
  const pages = [
    choicePage(locale, [{ id: 'a&b', label: '<b>' }], '/returns?state=open'),
    ...Object.keys(locale.text.failures).map((failure) => failurePage(locale, failure as Failure)),
    laterPage(locale),
    wrongAddressPage(locale),
    notSentPage(locale),
    cardOutagePage(locale, true, ['112']),
    gateOutagePage(locale, undefined),
    tooLargePage(locale, 64 * 1_048_576),
  ];
  for (const page of pages) {
    expect(page).toContain(`<html lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">`);
    expect(page).not.toMatch(/<script|\sstyle=|<b>|undefined|\[object/);
  }
  // All text on a page comes from the catalogue, except for names.
  const all = pages.join('\n');
  const own = sentences(CATALOGUES[language]);
  const shown = own.map(([, sentence]) => fillPlaceholders(sentence, { megabytes: '64' }));
  for (const sentence of shown) expect(all).toContain(sentence);
  const left = shown
    .toSorted((one, other) => other.length - one.length)
    .reduce(
      (text, sentence) => text.replaceAll(sentence, ''),
      all.replace(/<nav[\s\S]*?<\/nav>/g, '').replace(/<style>[\s\S]*?<\/style>/g, ''),
    );
  expect(new Set(left.replace(/<[^>]*>/g, '').match(/[^\s–]+(?: [^\s–]+)*/g))).toEqual(new Set(['Return Safeguard', '&#60;b&#62;', '112']));
  if (language === 'en') return;
  const english = new Map(sentences(CATALOGUES.en));
  expect(own.filter(([place, sentence]) => sentence.trim() === '' || sentence === english.get(place))).toEqual([]);
});

test.each([{ url: '/api/info?lang=vi', headers: {} }, { headers: { 'accept-language': 'vi-VN,fr;q=0.5' } }])(
  "the pages that replace the person's page are in Vietnamese, and the staff's pages are not: %j",
  (request) => {
    const locale = personLocaleOf(request);
    const outages = [true, false].map((wasSent) => cardOutagePage(locale, wasSent, ['112']));
    for (const page of [wrongAddressPage(locale), notSentPage(locale), ...outages]) {
      expect(page).toContain('<html lang="vi" dir="ltr">');
      expect(page).not.toMatch(/undefined|<h1><\/h1>|<p>\s*<br/);
    }
    expect(localeOf(request).language).not.toBe('vi');
  },
);
