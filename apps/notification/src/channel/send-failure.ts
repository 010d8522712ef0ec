export interface FailureMeaning {
  /**
   * What the failure applies to. `host`: the host accepts nothing now, so all its deliveries wait. `address`: the address does not exist,
   * so retrying is useless. `message`: only this message was rejected, so other deliveries do not wait. The host might be rejecting every
   * message, so the message is kept and may count as a host failure.
   */
  readonly of: 'host' | 'address' | 'message';
  /** For a message: it was refused permanently, not deferred. */
  readonly isRefused?: boolean;
  /** For a host: it was reached but gave no result, so the message may have arrived. */
  readonly isUnanswered?: boolean;
  /** For a host: the response may concern only this phone number, so other numbers are still tried. */
  readonly mayTakeOthers?: boolean;
  /** For a host: it reported that it is permanently gone. */
  readonly isGone?: boolean;
  /** For a webhook: the wait that it requested with `Retry-After`. */
  readonly retryAfterMs?: number;
}

/** A failed delivery. `failure` is a `FailureReason` or an external error code, never the content of the receiver's response. */
export class SendFailure extends Error {
  override readonly name = 'SendFailure';
  constructor(
    readonly failure: string,
    readonly meaning: FailureMeaning,
    /** For a letter: the case that awaits the reply. */
    readonly waiting?: { readonly caseRef: string; readonly authority: string },
  ) {
    super(failure);
  }
}
