import { createHmac, hkdfSync } from 'node:crypto';
import type { LogKeys } from './log-keys.js';

/**
 * Replaces a person's address or number in the log with a keyed hash. Only a holder of the service's audit key can prove or guess the
 * value. Data about the persons of a case stays in intake, under the case keys.
 */
export class Commitments {
  private readonly key: Buffer;

  constructor({ signing, origin }: Pick<LogKeys, 'signing' | 'origin'>) {
    this.key = Buffer.from(hkdfSync('sha256', signing.export({ type: 'pkcs8', format: 'der' }), origin, 'commitments', 32));
  }

  /** Returns a copy of the values with the named fields replaced by commitments. Null and absent values are unchanged. */
  replaceFields<T extends object>(values: T, ...names: readonly (keyof T & string)[]): Readonly<Record<string, unknown>> {
    const hidden = names.filter((name) => (values[name] ?? null) !== null).map((name) => [name, this.of(name, values[name])] as const);
    return { ...values, ...Object.fromEntries(hidden) };
  }

  private of(name: string, value: unknown): string {
    return createHmac('sha256', this.key)
      .update(`${name}:${JSON.stringify(value)}`)
      .digest('hex')
      .slice(0, 32);
  }
}
