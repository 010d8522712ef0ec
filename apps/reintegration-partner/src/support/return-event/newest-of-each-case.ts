/** Returns the latest message of each case in a batch. On a tie, the first message wins. */
export function newestOfEachCase<M extends { readonly caseRef: string }>(
  messages: readonly M[],
  isLater: (message: M, than: M) => boolean,
): M[] {
  const newest = new Map<string, M>();
  for (const message of messages) {
    const caseRef = message.caseRef.toLowerCase();
    const known = newest.get(caseRef);
    if (known === undefined || isLater(message, known)) newest.set(caseRef, message);
  }
  return [...newest.values()];
}
