import { html, LANGUAGES } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { authenticatorPage, deadLinkPage, invitationPage, readyPage, recoveryPage } from './enrolment-pages.js';
import { signInPage } from './sign-in-page.js';
import { signedOutPage, signInOverPage, signOutPage } from './sign-out-pages.js';
import { CATALOGUES } from './catalogues.js';

const passkey = { ceremony: 'c', options: { challenge: '"><script>alert(1)</script>' } };

function pagesIn(language: Language): string[] {
  const reader = { language, text: CATALOGUES[language] };
  const invitation = {
    organisation: '<b>aid</b>',
    roles: ['representative'] as const,
    name: '"onfocus="x',
    renews: false,
    passkey,
    message: 'm',
  };
  return [
    signInPage(reader, { passkey, demoUsers: [{ sub: 'a', name: '<i>', organisation: '&', roles: ['officer'] }], message: 'm' }),
    invitationPage(reader, invitation),
    authenticatorPage(reader, { ceremony: 'c', secret: 'S', key: 'K', picture: html`<svg></svg>` }),
    readyPage(reader, ['A-B'], 'http://127.0.0.1:8080/auth/sign-in'),
    ...(['accepted', 'expired', 'revoked', 'waiting', 'unknown'] as const).map((state) => deadLinkPage(reader, state)),
    recoveryPage(reader, 'm'),
    signOutPage(reader, '<form id="op.logoutForm"></form>'),
    signedOutPage(reader),
    signInOverPage(reader),
  ];
}

test.each(LANGUAGES)(
  '%s: every page states its language and direction, labels its fields, and has no inline script or style',
  (language) => {
    for (const page of pagesIn(language)) {
      expect(page).toContain(`<html lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">`);
      expect(page).toMatch(/<title>[^<]+<\/title>[\s\S]*<main>\s*<h1>[^<]+<\/h1>/);
      expect(page).toContain('name="viewport"');
      expect(page).not.toMatch(/<script(?! defer src="\/assets\/)|\sstyle=|<style|\son\w+="|<b>aid|<i>/);
      for (const [field] of page.matchAll(/<input(?! type="hidden")[^>]*>/g))
        expect(page).toMatch(new RegExp(`<label\\s*>[^<]+${field.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}`));
      expect(page).not.toMatch(/<button[^>]*>\s*<\/button>|undefined|\[object/);
    }
  },
);

test('the demonstration offers its roles in the language of the page', () => {
  const demoUsers = [{ sub: 'olga.officer', name: 'Olga', organisation: 'north', roles: ['officer'] }];
  const page = signInPage({ language: 'de', text: CATALOGUES.de }, { demoUsers });
  for (const text of ['Sachbearbeitung: Olga', CATALOGUES.de.tryOfficer, CATALOGUES.de.demonstration]) expect(page).toContain(text);
});

test('every language has its own translation of every sentence', () => {
  const english = CATALOGUES.en;
  for (const language of LANGUAGES.filter((each) => each !== 'en'))
    for (const [name, sentence] of Object.entries(CATALOGUES[language]))
      if (typeof sentence === 'string') {
        expect({ language, name, isEmpty: sentence.trim() === '' }).toEqual({ language, name, isEmpty: false });
        if (sentence.includes(' ')) expect(sentence).not.toBe(english[name as 'signIn']);
      }
});
