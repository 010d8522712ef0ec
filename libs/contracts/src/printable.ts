/** Makes external text storable in PostgreSQL. NUL and unpaired surrogates become the replacement character. */
export const printable = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd').replaceAll('\0', '\ufffd');

/** Turns an external name into a short, escaped segment of a JSON pointer in a URI, without unpaired surrogates. */
export const pointerSegment = (name: string): string => encodeURI(printable(name.slice(0, 80)).replaceAll('~', '~0').replaceAll('/', '~1'));
