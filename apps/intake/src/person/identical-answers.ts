/** Returns a text without the differences that do not change what it says: case, spacing and punctuation. */
export const wordingOf = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}]/gu, '');

/** Returns the indexes of the texts that repeat an earlier one. */
export function identicalAnswers(texts: readonly string[]): number[] {
  const wordings = texts.map(wordingOf);
  return wordings.flatMap((wording, index) => (wordings.indexOf(wording) < index ? [index] : []));
}
