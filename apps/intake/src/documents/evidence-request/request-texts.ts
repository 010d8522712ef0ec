import { cataloguesBeside } from '@safeguard/pages';
import type { Grouped } from '@safeguard/pages';
import type english from './strings/en.json';

/**
 * The texts of an evidence request's web page and letter, in one language. The letter is not confidential, so it reveals none of the page's
 * details.
 */
export type RequestTexts = Grouped<typeof english>;
export const REQUEST_TEXTS = cataloguesBeside<typeof english>(import.meta.url);
