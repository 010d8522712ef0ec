/** Reduces a batch to the message with the highest version for each aggregate. The superseded messages would change nothing. */
export function highestVersions<T extends { readonly version: number }>(messages: readonly T[], aggregateOf: (message: T) => string): T[] {
  const highest = new Map<string, T>();
  for (const message of messages) {
    const key = aggregateOf(message);
    const known = highest.get(key);
    if (known === undefined || message.version > known.version) highest.set(key, message);
  }
  return [...highest.values()];
}
