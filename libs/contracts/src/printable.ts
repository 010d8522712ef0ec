/** A text from outside as PostgreSQL takes it: NUL and half an emoji become the replacement character. */
export const printable = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd').replaceAll('\0', '\ufffd');
