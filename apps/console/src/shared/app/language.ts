import i18next from 'i18next';
import type { BackendModule } from 'i18next';
import { initReactI18next } from 'react-i18next';
import type { Bundle } from 'virtual:catalogues';
import { whenOnline } from '../api/connection.js';
import { catalogueOf, keepLanguage, preferred } from './catalogues.js';
import type { Language } from './catalogues.js';
import { directionOf } from './direction.js';

export { LANGUAGES } from './catalogues.js';
export type { Language } from './catalogues.js';

let taught: Promise<void> | undefined;

/** Before the first words of that language are shown, wherever they are. */
function taughtAlbanian(): Promise<void> {
  const isKnown = Intl.DisplayNames.supportedLocalesOf('sq').length > 0;
  taught ??= isKnown ? Promise.resolve() : import('./albanian.js').then(({ teachAlbanian }) => teachAlbanian());
  return taught;
}

const FIRST_WAIT_MS = 500;
const LONGEST_WAIT_MS = 32_000;

/** Whenever there is a network again, or a little later each time. */
async function anotherTry(waitMs: number): Promise<void> {
  await Promise.all([whenOnline(), new Promise((resolve) => setTimeout(resolve, waitMs))]);
}

/** A browser remembers that a module did not arrive, and asks for its address no more: the next try goes to another one. */
function elsewhere(error: unknown, tries: number): string | undefined {
  const address = error instanceof Error ? /https?:\/\/\S+/.exec(error.message)?.[0] : undefined;
  return address && `${address.replace(/\?.*/, '')}?again=${tries}`;
}

/** i18next asks once: a catalogue that was lost on the way would leave the page without words until it is loaded anew. */
async function fetchCatalogue(folder: string, language: string): Promise<Bundle> {
  const first = catalogueOf(folder, language);
  if (first === undefined) throw new Error(`no catalogue ${folder} in ${language}`);
  let catalogue = first;
  for (let tries = 1, waitMs = FIRST_WAIT_MS; ; tries += 1, waitMs *= 2) {
    try {
      return (await catalogue).default;
    } catch (error) {
      if (waitMs > LONGEST_WAIT_MS) throw error;
      await anotherTry(waitMs);
      const address = elsewhere(error, tries);
      catalogue = address === undefined ? (catalogueOf(folder, language) ?? first) : (import(/* @vite-ignore */ address) as typeof first);
    }
  }
}

/** A feature folder is a namespace; its catalogue is fetched with its first screen. */
const folders: BackendModule = {
  type: 'backend',
  init: () => undefined,
  read: (language, namespace, answer) => {
    Promise.all([fetchCatalogue(namespace, language), language === 'sq' && taughtAlbanian()]).then(
      ([bundle]) => {
        // The bundle's other namespaces are ready too, so no part of the screen suspends for them.
        for (const [name, strings] of Object.entries(bundle))
          if (name !== namespace && !i18next.hasResourceBundle(language, name)) i18next.addResourceBundle(language, name, strings);
        answer(null, bundle[namespace]);
      },
      (error: unknown) => answer(error as Error, null),
    );
  },
};

function tellPage(language: string): void {
  document.documentElement.lang = language;
  document.documentElement.dir = directionOf(language);
}

export async function startLanguage(): Promise<void> {
  i18next.on('languageChanged', tellPage);
  await i18next
    .use(folders)
    .use(initReactI18next)
    .init({
      lng: preferred(),
      fallbackLng: false,
      ns: ['app'],
      defaultNS: 'app',
      keySeparator: false,
      interpolation: { escapeValue: false },
    });
}

export async function chooseLanguage(language: Language): Promise<void> {
  keepLanguage(language);
  await i18next.changeLanguage(language);
}
