import { Client } from 'pg';

/** A method of `pg` that its types omit. */
interface Starting {
  getStartupConf(): Record<string, string>;
}

/**
 * A connection that uses UTC and ISO 8601 dates, whatever the server, database or role sets. Periods are counted in SQL, and days are
 * compared as text. It avoids `options`, which a URL's options would replace.
 */
export class UtcClient extends Client implements Starting {
  getStartupConf(): Record<string, string> {
    return { ...(Client.prototype as Client & Starting).getStartupConf.call(this), TimeZone: 'UTC', DateStyle: 'ISO, MDY' };
  }
}
