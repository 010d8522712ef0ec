/** Of a batch, the one message of each case that no other is later than; of equals the first. */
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
