import pg from 'pg';

/** One session that a test's helpers may use concurrently. It queues their statements, which `pg` 9 no longer does. */
export class SharedClient extends pg.Client {
  private last: Promise<unknown> = Promise.resolve();

  override query(...args: unknown[]): never {
    // The promise overloads of `query` differ only in their parameters.
    const result = this.last.then(() => (super.query as (...args: unknown[]) => unknown).apply(this, args));
    this.last = result.catch(() => undefined);
    return result as never;
  }
}
