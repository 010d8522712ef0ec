import { PERSON_LANGUAGES } from '@safeguard/contracts';
import type { PersonLanguage } from '@safeguard/contracts';
import { catalogueBeside, cataloguesBeside } from '@safeguard/pages';
import type { Grouped } from '@safeguard/pages';
import type english from './strings/en.json';

/** The texts of the gateway's own pages, in one language. */
export type Catalogue = Grouped<typeof english>;
export const CATALOGUES = cataloguesBeside<typeof english>(import.meta.url);

/** The texts that stand in for the person's page when it fails. They exist in the person's further languages too. */
export type PersonCatalogue = Grouped<Pick<typeof english, 'failures.wrong-address' | 'notSent' | 'unsure' | 'callIfTravelling' | 'later'>>;
export const PERSON_CATALOGUES = Object.fromEntries(
  PERSON_LANGUAGES.map((language): [PersonLanguage, PersonCatalogue] => [
    language,
    catalogueBeside<typeof english>(import.meta.url, language),
  ]),
) as Readonly<Record<PersonLanguage, PersonCatalogue>>;

/** The reason why a user is not signed in. */
export type Failure = keyof Catalogue['failures'];
