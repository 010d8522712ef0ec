import { cataloguesBeside } from '@safeguard/pages';
import type { Grouped } from '@safeguard/pages';
import type english from './strings/en.json';

/** The texts of the issuer's pages and mails, in one language. */
export type Catalogue = Grouped<typeof english>;
export const CATALOGUES = cataloguesBeside<typeof english>(import.meta.url);
