import type { QueryConfig } from 'pg';
import type { Tx } from './transactions.js';
import { WatchedClient } from './watched-client.js';

/**
 * The maximum number of prepared statements per connection. Statement texts are constants, but this protects memory if a text is ever built
 * per call.
 */
const MAX_STATEMENTS = 500;

/**
 * The services' planner settings (ADR 0016). A plan made for a small table is cached for long, and must not scan the table once it has
 * grown. Up to PostgreSQL 17, such a plan looks so expensive that JIT would compile for half a minute what runs in milliseconds.
 */
const PLANNER = { enable_seqscan: 'off', jit: 'off' };
const TIMEOUTS = ['statement_timeout', 'idle_in_transaction_session_timeout', 'lock_timeout'];

/**
 * A connection that prepares each parameterised statement once and then only executes it. Parsing and planning a large set-based statement
 * can take longer than running it.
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
    if (known !== undefined || this.names.size >= MAX_STATEMENTS) return known;
    const name = `statement_${String(this.names.size + 1)}`;
    this.names.set(text, name);
    return name;
  }
}

/** The `pg` pool options with which services connect. */
export const SERVICE_POOL_OPTIONS = { Client: PreparingClient, onConnect: (client: PreparingClient) => client.configure() } as const;

/**
 * SQL that matches any UUID in an array parameter, and hides their number from the planner. A connection then keeps one plan. It would
 * otherwise plan a large statement again for every short array.
 */
export const anyId = (parameter: string): string => `ANY (ARRAY(SELECT unnest(${parameter}::uuid[])))`;

/**
 * Runs a statement that aggregates over whole tables, with table scans allowed. Up to version 17, PostgreSQL penalises a disabled scan so
 * heavily that all plans containing one look equally expensive, even a quadratic one.
 */
export async function queryWholeTables<T>(tx: Tx, statement: string, values: readonly unknown[]): Promise<T> {
  await tx.query('SET LOCAL enable_seqscan = on');
  const result = await tx.query<T>(statement, [...values]);
  await tx.query('SET LOCAL enable_seqscan = off');
  return result;
}
