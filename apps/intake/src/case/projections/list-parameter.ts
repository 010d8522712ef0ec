/** Separates the members of a list parameter. JSON escapes this character, and no validated message contains it. */
const SEPARATOR = '\u001f';

/** SQL that reads a list parameter as an array of the given type; null members come as null. */
export const listOfType = (parameter: number, type: string): string => `string_to_array($${String(parameter)}, chr(31), '')::${type}[]`;

/** Converts a date to milliseconds, for `to_timestamp(… / 1000)`. A number is faster to write and parse than a date string. */
export const millisecondsOf = (instant: Date | null): number | null => instant?.getTime() ?? null;

/**
 * Joins one column of a batch into a single string. This avoids the cost of quoting and escaping each member of an array parameter. An
 * empty string is read as null, so do not use this for values that may be empty.
 */
export function listParameter(values: readonly (string | number | boolean | null)[]): string {
  const joined = values.join(SEPARATOR);
  let separators = 0;
  for (let at = joined.indexOf(SEPARATOR); at >= 0; at = joined.indexOf(SEPARATOR, at + 1)) separators += 1;
  if (separators !== Math.max(0, values.length - 1)) throw new Error('a member of a list parameter holds the separator');
  return joined;
}
