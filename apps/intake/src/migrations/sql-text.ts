/** A list of SQL text literals for an IN or an array: the closed sets of the vocabulary, never input. */
export function textIn(values: readonly string[]): string {
  return values.map((value) => `'${value.replaceAll("'", "''")}'`).join(', ');
}
