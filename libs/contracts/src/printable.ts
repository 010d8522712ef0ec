/** A text from outside as PostgreSQL takes it: NUL and half an emoji become the replacement character. */
export const printable = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd').replaceAll('\0', '\ufffd');

/** A name from outside as part of a JSON pointer in a URI: short, escaped, without half characters. */
export const pointerSegment = (name: string): string => encodeURI(printable(name.slice(0, 80)).replaceAll('~', '~0').replaceAll('/', '~1'));
