/** Why something was not delivered: a `FailureReason`, or the code that came from outside; never what the other side sent. */
export class SendFailure extends Error {
  override readonly name = 'SendFailure';
  constructor(
    readonly failure: string,
    readonly meaning: {
      /** Trying again is no use: no such mailbox. */
      readonly isFinal?: boolean;
      /** The receiver as a whole does not take anything now, so that everything for it waits. */
      readonly isOfReceiver?: boolean;
      /** It says no, but it answers: the next may be taken, so nothing waits for long. */
      readonly answers?: boolean;
      /** It was said of one address, and may be true of that alone: the others are tried without a pause. */
      readonly isOfAddress?: boolean;
      /** The receiver said that it is gone for good. */
      readonly isGone?: boolean;
    },
  ) {
    super(failure);
  }
}
