const SEPARATOR = ', not a party to ';

/** A treaty figure is a count. Its edition names the missing treaties, as in `2015, not a party to cat, crc`. */
export const editionWithTreaties = (edition: string, notPartyTo: readonly string[]): string =>
  notPartyTo.length === 0 ? edition : `${edition}${SEPARATOR}${notPartyTo.join(', ')}`;

/** Separates an edition from the missing treaties that it names. */
export function splitTreatyEdition(text: string): { edition: string; notPartyTo: string[] } {
  const [edition = '', treaties] = text.split(SEPARATOR);
  return { edition, notPartyTo: treaties?.split(', ') ?? [] };
}
