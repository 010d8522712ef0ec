import type { ClientConfig, DatabaseError } from 'pg';
import { UtcClient } from './utc-client.js';

/** A multiple of `statement_timeout`, so that a live server cancels a slow statement first and reports it. */
const TIMEOUT_FACTOR = 1.25;
const READ_ONLY = '25006';

/**
 * A connection that closes itself, and so leaves its pool, when its server goes silent or read-only. The `query_timeout` of `pg` would hand
 * the stuck connection to the next caller. The deadline is fixed on connecting, so `SET statement_timeout` does not move it.
 */
export class WatchedClient extends UtcClient {
  /** The options and the URL combined, as `pg` parsed them. */
  declare private readonly connectionParameters: { readonly statement_timeout: number | string | false };
  private deadline: NodeJS.Timeout | undefined;

  constructor(config?: ClientConfig) {
    super(config);
    const rest = (): void => {
      clearTimeout(this.deadline);
      this.deadline = undefined;
    };
    this.on('drain', rest).on('end', rest);
    // Restarts the deadline after each statement, so that each queued statement gets its full time.
    this.connection.on('readyForQuery', () => this.deadline?.refresh());
    this.connection.on('errorMessage', (error: DatabaseError) => {
      if (error.code === READ_ONLY) this.connection.stream.destroy(error);
    });
  }

  override query(...args: unknown[]): never {
    // The overloads of `query` differ only in their parameters.
    const result = (super.query as (...args: unknown[]) => unknown).apply(this, args);
    this.deadline ??= this.newDeadline();
    return result as never;
  }

  private newDeadline(): NodeJS.Timeout | undefined {
    const allowedMs = Number(this.connectionParameters.statement_timeout);
    if (!(allowedMs > 0)) return undefined;
    return setTimeout(() => {
      this.connection.stream.destroy(Object.assign(new Error('the database did not answer in time'), { code: 'ETIMEDOUT' }));
    }, allowedMs * TIMEOUT_FACTOR).unref();
  }
}
