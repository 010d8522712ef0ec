/** Separates the members of a list parameter; JSON escapes it and no code or text of a message that passed its class holds it. */
const SEPARATOR = '\u001f';

/** SQL that reads a list parameter as an array of the given type; null members come as null. */
export const listOfType = (parameter: number, type: string): string => `string_to_array($${String(parameter)}, chr(31), '')::${type}[]`;

/** Milliseconds of an instant, read by `to_timestamp(… / 1000)`: a number is written and read in less time than its text. */
export const millisecondsOf = (instant: Date | null): number | null => instant?.getTime() ?? null;

/**
 * A column of a batch as one text. An array parameter would be quoted and escaped member by member, with regular expressions: a
 * tenth of the time of a batch. An empty text means null, so a member that may be empty does not travel this way.
 */
export function listParameter(values: readonly (string | number | boolean | null)[]): string {
  const joined = values.join(SEPARATOR);
  let separators = 0;
  for (let at = joined.indexOf(SEPARATOR); at >= 0; at = joined.indexOf(SEPARATOR, at + 1)) separators += 1;
  if (separators !== Math.max(0, values.length - 1)) throw new Error('a member of a list parameter holds the separator');
  return joined;
}
