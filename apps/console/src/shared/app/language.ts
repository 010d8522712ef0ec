import { directionOf } from '@safeguard/vocabulary/languages';
import type { Language } from '@safeguard/vocabulary/languages';
import i18next from 'i18next';
import type { BackendModule } from 'i18next';
import { initReactI18next } from 'react-i18next';
import type { Bundle } from 'virtual:catalogues';
import { whenOnline } from '../api/connection.js';
import { catalogueOf, storeLanguage, preferredLanguage } from './catalogues.js';

export type { Language } from '@safeguard/vocabulary/languages';

let albanianReady: Promise<void> | undefined;

/** Loads the Albanian locale data, if needed, before any Albanian text is shown. */
function ensureAlbanian(): Promise<void> {
  const isKnown = Intl.DisplayNames.supportedLocalesOf('sq').length > 0;
  albanianReady ??= isKnown ? Promise.resolve() : import('./albanian.js').then(({ polyfillAlbanian: teachAlbanian }) => teachAlbanian());
  return albanianReady;
}

const FIRST_WAIT_MS = 500;
const LONGEST_WAIT_MS = 32_000;

/** Waits for a network connection and for the given delay. */
async function waitBeforeRetry(waitMs: number): Promise<void> {
  await Promise.all([whenOnline(), new Promise((resolve) => setTimeout(resolve, waitMs))]);
}

/** Returns a new URL for each retry, because browsers cache a failed module import and never request the same URL again. */
function retryUrlOf(error: unknown, tries: number): string | undefined {
  const address = error instanceof Error ? /https?:\/\/\S+/.exec(error.message)?.[0] : undefined;
  return address && `${address.replace(/\?.*/, '')}?again=${tries}`;
}

/**
 * Fetches a catalogue and retries on failure, because i18next requests it only once. A failed fetch would leave the page without text until
 * it is reloaded.
 */
async function fetchCatalogue(folder: string, language: string): Promise<Bundle> {
  const first = catalogueOf(folder, language);
  if (first === undefined) throw new Error(`no catalogue ${folder} in ${language}`);
  let catalogue = first;
  for (let tries = 1, waitMs = FIRST_WAIT_MS; ; tries += 1, waitMs *= 2) {
    try {
      return (await catalogue).default;
    } catch (error) {
      if (waitMs > LONGEST_WAIT_MS) throw error;
      await waitBeforeRetry(waitMs);
      const address = retryUrlOf(error, tries);
      catalogue = address === undefined ? (catalogueOf(folder, language) ?? first) : (import(/* @vite-ignore */ address) as typeof first);
    }
  }
}

/** Each feature folder is a namespace, whose catalogue is fetched with its first screen. */
const folders: BackendModule = {
  type: 'backend',
  init: () => undefined,
  read: (language, namespace, callback) => {
    Promise.all([fetchCatalogue(namespace, language), language === 'sq' && ensureAlbanian()]).then(
      ([bundle]) => {
        // Register the bundle's other namespaces too, so that no part of the screen suspends while waiting for them.
        for (const [name, strings] of Object.entries(bundle))
          if (name !== namespace && !i18next.hasResourceBundle(language, name))
            i18next.addResourceBundle(language, name, strings, false, false, { skipCopy: true });
        callback(null, bundle[namespace]);
      },
      (error: unknown) => callback(error as Error, null),
    );
  },
};

function setDocumentLanguage(language: string): void {
  document.documentElement.lang = language;
  document.documentElement.dir = directionOf(language);
}

export async function startLanguage(): Promise<void> {
  i18next.on('languageChanged', setDocumentLanguage);
  await i18next
    .use(folders)
    .use(initReactI18next)
    .init({
      lng: preferredLanguage(),
      fallbackLng: false,
      ns: ['app'],
      defaultNS: 'app',
      keySeparator: false,
      interpolation: { escapeValue: false },
    });
}

export async function chooseLanguage(language: Language): Promise<void> {
  storeLanguage(language);
  await i18next.changeLanguage(language);
}
