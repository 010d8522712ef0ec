import pg from 'pg';

/** One session that the helpers of a test may ask at once. Its statements take turns here: `pg` 9 queues them no more. */
export class SharedClient extends pg.Client {
  private last: Promise<unknown> = Promise.resolve();

  override query(...args: unknown[]): never {
    // The overloads of `query` that answer with a promise differ only in what they take.
    const result = this.last.then(() => (super.query as (...args: unknown[]) => unknown).apply(this, args));
    this.last = result.catch(() => undefined);
    return result as never;
  }
}
