/** Work that yields after each part, so that the caller can pause it. */
export type PausableWork<T> = Generator<undefined, T>;

/** Runs the work to completion without pausing. */
export function runToCompletion<T>(work: PausableWork<T>): T {
  for (;;) {
    const part = work.next();
    if (part.done === true) return part.value;
  }
}
