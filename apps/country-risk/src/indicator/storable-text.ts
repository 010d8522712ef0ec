/** The beginning of a text, without half an emoji at its end: PostgreSQL takes no JSON with one. */
export const beginning = (text: string, length: number): string => text.slice(0, length).replace(/\p{Surrogate}$/u, '');

/** No publisher writes one: it stands where a file was damaged. */
export const HOLDS_NUL = 'must not hold the character NUL';
