import { cataloguesBeside } from '@safeguard/pages';
import type english from './strings/en.json';

/** The texts of mail, text messages and pages. Alerts take their titles from the vocabulary, which the console uses too. */
export const CATALOGUES = cataloguesBeside<typeof english>(import.meta.url);
