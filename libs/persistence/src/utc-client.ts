import { Client } from 'pg';

/** Of `pg`, and not in its types. */
interface Starting {
  getStartupConf(): Record<string, string>;
}

/**
 * A connection whose days are those of UTC and are written as ISO 8601, whatever server, database or role prefer: periods are counted
 * in SQL, and days are compared as text. Not by `options`, which those of an address would replace.
 */
export class UtcClient extends Client implements Starting {
  getStartupConf(): Record<string, string> {
    return { ...(Client.prototype as Client & Starting).getStartupConf.call(this), TimeZone: 'UTC', DateStyle: 'ISO, MDY' };
  }
}
