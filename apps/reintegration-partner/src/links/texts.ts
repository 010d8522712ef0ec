import { cataloguesBeside } from '@safeguard/pages';
import type { Grouped } from '@safeguard/pages';
import type english from './strings/en.json';

/** Everything that a partner reads in a letter or behind its link, in one language. */
export type Texts = Grouped<typeof english>;
export const TEXTS = cataloguesBeside<typeof english>(import.meta.url);
