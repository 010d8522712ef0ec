import { plainText } from '@safeguard/values';

const CODE_DIGITS = 20;

/** The digits of a code or PIN as typed, in any script. Spaces and other separators are dropped. */
export const digitsIn = (typed: string): string => plainText(typed).replaceAll(/\D/g, '');

/** Derives a card or receipt code from at least 256 random or keyed bits. */
export const codeFrom = (hex: string): string => String(BigInt(`0x${hex}`) % 10n ** BigInt(CODE_DIGITS)).padStart(CODE_DIGITS, '0');

/** Formats a code in groups of four digits, for reading aloud and typing. */
export const grouped = (code: string): string => code.replaceAll(/(\d{4})(?=\d)/g, '$1 ');
