/** Truncates a text without leaving half an emoji at its end, which PostgreSQL rejects in JSON. */
export const truncateText = (text: string, length: number): string => text.slice(0, length).replace(/\p{Surrogate}$/u, '');

/** No publisher writes a NUL, so it indicates a damaged file. */
export const HOLDS_NUL = 'must not hold the character NUL';
