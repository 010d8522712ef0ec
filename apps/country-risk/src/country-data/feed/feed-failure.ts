import { RefusedImport } from '../indicator/import-format.js';

export const FAILURE_CAUSES = ['failed', 'empty', 'frozen'] as const;
export type FailureCause = (typeof FAILURE_CAUSES)[number];

/** Why a fetch changed nothing. Analysts read the message, so it never contains an address with its token. */
export class FeedFailure extends Error {
  override readonly name = 'FeedFailure';

  /** @param retryAfterMs How long the publisher asked clients to wait. */
  constructor(
    readonly kind: FailureCause,
    message: string,
    readonly retryAfterMs = 0,
  ) {
    super(message);
  }
}

const PROBLEMS_SHOWN = 3;

/** Converts an error to a feed failure. Returns null if the feed is not at fault. */
export function failureOf(error: unknown): FeedFailure | null {
  if (error instanceof FeedFailure) return error;
  if (!(error instanceof RefusedImport)) return null;
  const { problems } = error;
  if (problems.some(({ rule, detail }) => rule === 'empty' || detail.startsWith('the document has no records')))
    return new FeedFailure('empty', 'The response holds no records.');
  const isFrozen = problems.every(({ rule }) => rule === 'alive' || rule === 'older');
  const details = problems.slice(0, PROBLEMS_SHOWN).map(({ pointer, detail }) => `${pointer}: ${detail}`);
  return new FeedFailure(isFrozen ? 'frozen' : 'failed', `The response was refused. ${details.join('; ')}`);
}
