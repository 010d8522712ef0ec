import { plainText } from './text.js';

const EXPONENT_FORM = /^(\d)(?:[.,](\d+))?e\+(\d{1,2})$/i;

/**
 * Restores an identifier or telephone number that a program has saved as a number: 4711.0 and 4.711E+3 both become 4711. Returns undefined
 * if digits are lost, as in 2.004E+12. Any other text is returned unchanged.
 */
export function restoreDigits(text: string): string | undefined {
  const plain = plainText(text);
  if (/^\d+(\.0)?$/.test(plain)) return plain.replace('.0', '');
  const [, first, rest = '', exponent] = EXPONENT_FORM.exec(plain) ?? [];
  if (first === undefined) return text;
  const length = Number(exponent);
  return rest.length >= length && /^0*$/.test(rest.slice(length)) ? first + rest.slice(0, length) : undefined;
}

/**
 * Whether letters were lost when the text was saved in an encoding that lacks them ("?tefan"), or when UTF-8 was opened as
 * Windows-1252 and saved again ("RenÃ©").
 */
export const hasLostLetters = (text: string): boolean => /\?\?|\?\p{L}|[ÃÄÅÈÐÑØÙ][\u0080-\u00bf‚ƒ„…†‡ˆ‰Š‹Œ‘“”•–—˜™š›œŸ€]/u.test(text);
