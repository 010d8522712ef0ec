import type { QueryConfig } from 'pg';
import type { Tx } from './transactions.js';
import { WatchedClient } from './watched-client.js';

/** Texts are constants of the code; should one ever be built per call, it must not fill the memory of a connection. */
const MOST_STATEMENTS = 500;

/**
 * How services plan (ADR 0016). A plan made while a table was small is kept for long: it must not read the whole table when it has
 * grown. To the just-in-time compiler such a plan looks so dear (PostgreSQL up to 17) that it compiles for half a minute what runs in
 * milliseconds.
 */
const PLANNER = { enable_seqscan: 'off', jit: 'off' };
const TIMEOUTS = ['statement_timeout', 'idle_in_transaction_session_timeout', 'lock_timeout'];

/**
 * A connection that prepares every statement with parameters once and then only executes it. Reading and planning a set-wise
 * statement of a dozen parts took the database longer than running it.
 */
export class PreparingClient extends WatchedClient {
  private readonly names = new Map<string, string>();

  /** PgBouncer refuses timeouts and planner settings as startup parameters, so `configure` sets them. */
  override getStartupConf(): Record<string, string> {
    return Object.fromEntries(Object.entries(super.getStartupConf()).filter(([name]) => !TIMEOUTS.includes(name)));
  }

  /** Call it once after connecting. */
  configure(): Promise<void> {
    const timeouts = Object.entries(super.getStartupConf()).filter(([name]) => TIMEOUTS.includes(name));
    const settings = [...timeouts, ...Object.entries(PLANNER)];
    return this.query(settings.map(([name, value]) => `SET ${name} = ${this.escapeLiteral(value)}`).join('; '));
  }

  override query(...args: unknown[]): never {
    const [text, values, ...rest] = args;
    if (typeof text === 'string' && Array.isArray(values) && values.length > 0) {
      const name = this.nameOf(text);
      if (name !== undefined) return super.query({ name, text, values } satisfies QueryConfig, ...rest);
    }
    return super.query(...args);
  }

  private nameOf(text: string): string | undefined {
    const known = this.names.get(text);
    if (known !== undefined || this.names.size >= MOST_STATEMENTS) return known;
    const name = `statement_${String(this.names.size + 1)}`;
    this.names.set(text, name);
    return name;
  }
}

/** For a pool of `pg`: how services connect. */
export const AS_SERVICES_CONNECT = { Client: PreparingClient, onConnect: (client: PreparingClient) => client.configure() } as const;

/**
 * For a statement that counts over whole tables. Up to version 17 PostgreSQL adds so much to a scan that it was told to avoid that all
 * plans with one look equally dear to it, also one that reads a table once for every row of another.
 */
export async function queryWholeTables<T>(tx: Tx, statement: string, values: readonly unknown[]): Promise<T> {
  await tx.query('SET LOCAL enable_seqscan = on');
  const result = await tx.query<T>(statement, [...values]);
  await tx.query('SET LOCAL enable_seqscan = off');
  return result;
}
