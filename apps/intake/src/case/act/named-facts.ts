type Payload = Readonly<Record<string, unknown>>;

/**
 * Payload fields that list fact names, with a companion's facts as `fact:personRef`. A fact's presence in such a list almost reveals its
 * value.
 */
const LISTS = [
  'changed',
  'asked',
  'about',
  'happenedAgain',
  'replaced',
  'repeated',
  'unsaid',
  'answeredByPaper',
  'dropped',
  'revived',
  'outdated',
  'corrected',
  'unread',
  'declined',
];

/** Returns the payload without the fact names that the reader may not see. */
export function redactFactNames(payload: Payload, mayName: (fact: string, companion?: string) => boolean): Payload {
  const isKept = (name: string): boolean => mayName(...(name.split(':') as [string, string?]));
  const lists = LISTS.filter((part) => Array.isArray(payload[part]));
  return { ...payload, ...Object.fromEntries(lists.map((part) => [part, (payload[part] as string[]).filter(isKept)])) };
}
