/** The last 40 bits of a case reference are random. The index `planned_return_case_number` computes the same value. */
const RANDOM_HEX_DIGITS = 10;
const DIGITS = 12;

/**
 * The number by which people name a case, such as `R-4821-0937-5512`. It reveals neither the date nor the order of registration, and any
 * holder of the case reference can compute it. The Latin prefix keeps the groups in order in right-to-left text.
 */
export function caseNumberOf(caseRef: string): string {
  const digits = String(Number.parseInt(caseRef.slice(-RANDOM_HEX_DIGITS), 16) % 10 ** DIGITS).padStart(DIGITS, '0');
  return `R-${digits.slice(0, 4)}-${digits.slice(4, 8)}-${digits.slice(8)}`;
}

/**
 * Returns the possible endings of a case reference with these digits. There can be two, because 40 bits hold slightly more than twelve
 * digits.
 */
export const caseRefEndings = (digits: string): string[] =>
  [Number(digits), Number(digits) + 10 ** DIGITS]
    .filter((value) => value < 16 ** RANDOM_HEX_DIGITS)
    .map((value) => value.toString(16).padStart(RANDOM_HEX_DIGITS, '0'));

/**
 * Returns the digits of a case or referral number, whatever words or punctuation surround it. Returns null unless the text holds exactly
 * one such number.
 */
export function caseNumberDigits(text: string): string | null {
  return /^\D*(\d{12})\D*$/.exec(text.replaceAll(/[\s.\p{Pd}\p{Cf}]/gu, ''))?.[1] ?? null;
}
