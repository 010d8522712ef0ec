import type { ClientConfig, DatabaseError } from 'pg';
import { UtcClient } from './utc-client.js';

/** Times `statement_timeout`: a server that is alive ends a slow statement first, and says so. */
const PATIENCE = 1.25;
const READ_ONLY = '25006';

/**
 * A connection that ends itself, and so leaves its pool, when its server is silent or writes no more. The `query_timeout` of `pg` would
 * hand the stuck connection to the next who asks. The deadline is fixed on connecting: `SET statement_timeout` does not move it.
 */
export class WatchedClient extends UtcClient {
  /** Options and address together, as `pg` read them. */
  declare private readonly connectionParameters: { readonly statement_timeout: number | string | false };
  private deadline: NodeJS.Timeout | undefined;

  constructor(config?: ClientConfig) {
    super(config);
    const rest = (): void => {
      clearTimeout(this.deadline);
      this.deadline = undefined;
    };
    this.on('drain', rest).on('end', rest);
    // A statement that stood behind another has its whole time.
    this.connection.on('readyForQuery', () => this.deadline?.refresh());
    this.connection.on('errorMessage', (error: DatabaseError) => {
      if (error.code === READ_ONLY) this.connection.stream.destroy(error);
    });
  }

  override query(...args: unknown[]): never {
    // The overloads of `query` differ only in what they take.
    const result = (super.query as (...args: unknown[]) => unknown).apply(this, args);
    this.deadline ??= this.newDeadline();
    return result as never;
  }

  private newDeadline(): NodeJS.Timeout | undefined {
    const allowedMs = Number(this.connectionParameters.statement_timeout);
    if (!(allowedMs > 0)) return undefined;
    return setTimeout(() => {
      this.connection.stream.destroy(Object.assign(new Error('the database did not answer in time'), { code: 'ETIMEDOUT' }));
    }, allowedMs * PATIENCE).unref();
  }
}
