export interface FailureMeaning {
  /**
   * `host`: it takes nothing now, so that everything for it waits. `address`: there is none such, and trying again is no use.
   * `message`: this one was not taken. The next may be, so none waits; or none may be, so it is kept, and may count against the host.
   */
  readonly of: 'host' | 'address' | 'message';
  /** Of a message: the answer was no, not "later". */
  readonly isRefused?: boolean;
  /** Of a host: it was reached and did not say how it ended, so the message may have arrived. */
  readonly isUnanswered?: boolean;
  /** Of a host: the same answer may be about this number alone, so the others are tried meanwhile. */
  readonly mayTakeOthers?: boolean;
  /** Of a host: it said that it is gone for good. */
  readonly isGone?: boolean;
  /** Of a webhook: the wait that it asked for with `Retry-After`. */
  readonly retryAfterMs?: number;
}

/** Why something was not delivered: a `FailureReason`, or the code that came from outside; never what the other side sent. */
export class SendFailure extends Error {
  override readonly name = 'SendFailure';
  constructor(
    readonly failure: string,
    readonly meaning: FailureMeaning,
    /** Of a letter: the case that waits for its answer. */
    readonly waiting?: { readonly caseRef: string; readonly authority: string },
  ) {
    super(failure);
  }
}
