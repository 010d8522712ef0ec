import { setImmediate } from 'node:timers/promises';
import { QueryRunnerAlreadyReleasedError, QueryRunnerProviderAlreadyReleasedError } from 'typeorm';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import type { PoolClient } from 'pg';
import { SYSTEM } from './access-context.js';
import type { AccessContext } from './access-context.js';
import { currentIdempotency, IDEMPOTENCY_COLUMNS, storedAnswer } from './idempotency-context.js';

export type Tx = EntityManager;

/** serialization_failure, deadlock_detected: the database asks to try again, nothing was written. */
const TRY_AGAIN = new Set(['40001', '40P01']);
const ATTEMPTS = 5;

/** On whose behalf the statements of a transaction run now. */
const contexts = new WeakMap<EntityManager, AccessContext>();
const afterCommitJobs = new WeakMap<EntityManager, (() => void)[]>();

/** Runs `job` once, right after the transaction `tx` belongs to has committed; never when it rolls back. */
export function afterCommit(tx: Tx, job: () => void): void {
  const jobs = afterCommitJobs.get(tx);
  if (jobs === undefined) throw new Error('afterCommit outside a transaction of Transactions.run');
  jobs.push(job);
}

/**
 * What follows from an act for others (who else is asked, what ends) is the service's own work: in the act's transaction, and not in
 * the name of whoever acts. Nothing else of a request leaves its caller's context.
 */
export const asSystem = <T>(tx: Tx, work: () => Promise<T>): Promise<T> => inContext(tx, SYSTEM, work);

/** Runs part of a transaction in another context, such as the service's own account for one organisation. */
export async function inContext<T>(tx: Tx, context: AccessContext, work: () => Promise<T>): Promise<T> {
  const own = contexts.get(tx);
  if (own === undefined || own === context) return work();
  await enter(tx, context);
  try {
    return await work();
  } finally {
    // In a transaction that failed there is no context to come back to, and nothing more is written.
    await enter(tx, own).catch(() => undefined);
  }
}

/** Changes one row. When the database lets its caller change none, that must not pass for done. */
export async function changeOne(tx: Tx, sql: string, values: unknown[]): Promise<void> {
  const [, changed] = await tx.query<[unknown, number]>(sql, values);
  if (changed !== 1) throw new Error(`${String(changed)} rows were changed instead of one`);
}

async function enter(tx: Tx, context: AccessContext): Promise<void> {
  contexts.set(tx, context);
  const settings = Object.entries(settingsOf(context));
  await tx.query(
    `SELECT ${settings.map(([name], index) => `set_config('app.${name}', $${String(index + 1)}, true)`).join(', ')}`,
    settings.map(([, value]) => value),
  );
}

const settingsOf = ({ organisation, userId, roles }: AccessContext): Readonly<Record<string, string>> => ({
  organisation,
  user_id: userId,
  roles: roles.join(','),
});

/** The one way to write: everything inside `work` commits together or not at all. */
export class Transactions {
  constructor(
    private readonly dataSource: DataSource,
    private readonly reusesPlans = false,
  ) {}

  /**
   * For work that finds its rows by key: each connection plans a statement once. PostgreSQL would plan many of them again on every call,
   * which takes longer than running them. Not for lists and searches, where the best plan for an optional filter depends on its value.
   */
  get byKey(): Transactions {
    return new Transactions(this.dataSource, true);
  }

  /**
   * Runs `work` in one READ COMMITTED transaction in the given context and returns its result after the commit.
   * Repeats it on deadlock and serialization failure, so `work` has no effects outside `tx`.
   */
  async run<T>(context: AccessContext, work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.repeated(context, work, false);
  }

  /**
   * Like `run`, for the one transaction of an `@Idempotent()` handler that writes: its result is remembered as the answer to
   * the request's Idempotency-Key in the same commit, so that a repetition answers the same and does nothing.
   */
  async answer<T>(context: AccessContext, work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.repeated(context, work, true);
  }

  private async repeated<T>(context: AccessContext, work: (tx: Tx) => Promise<T>, answersRequest: boolean): Promise<T> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.once(context, work, answersRequest);
      } catch (error) {
        if (attempt >= ATTEMPTS || !TRY_AGAIN.has(sqlStateOf(error) ?? '')) throw error;
      }
    }
  }

  private async once<T>(context: AccessContext, work: (tx: Tx) => Promise<T>, answersRequest: boolean): Promise<T> {
    const runner = this.dataSource.createQueryRunner();
    const jobs: (() => void)[] = [];
    let result: T;
    let broken: Error | undefined;
    try {
      const client = (await runner.connect()) as PoolClient;
      try {
        await begin(client, runner, context, this.reusesPlans);
        contexts.set(runner.manager, context);
        afterCommitJobs.set(runner.manager, jobs);
        result = await work(runner.manager);
        const ended = await client.query(`${answersRequest ? rememberAnswer(client, result) : ''}COMMIT`);
        // A transaction that failed inside, its error swallowed by `work`, answers COMMIT with ROLLBACK.
        if ([ended].flat().at(-1)?.command !== 'COMMIT') throw new Error('The transaction had failed and was rolled back');
      } catch (error) {
        await admitNoMore(runner);
        await client.query('ROLLBACK').catch((cause: unknown) => {
          broken = cause instanceof Error ? cause : new Error('rollback failed');
        });
        throw isReleased(error) ? (broken ?? error) : error;
      } finally {
        afterCommitJobs.delete(runner.manager);
        Object.assign(runner, { isTransactionActive: false, transactionDepth: 0 });
      }
    } finally {
      await release(runner, broken);
    }
    for (const job of jobs) job();
    return result;
  }
}

/** Of work side by side one part goes on when the other fails: its next statement would follow the rollback, and commit by itself. */
async function admitNoMore(runner: QueryRunner): Promise<void> {
  runner.query = () => Promise.reject(new Error('The transaction was rolled back'));
  await setImmediate(); // what TypeORM has taken already reaches the connection first
}

/** All that TypeORM says of a connection that ended between two statements; that it is lost, the rollback says. */
const isReleased = (error: unknown): boolean =>
  error instanceof QueryRunnerAlreadyReleasedError || error instanceof QueryRunnerProviderAlreadyReleasedError;

/** One round trip opens the transaction and sets its context; TypeORM's own start would take four. */
async function begin(client: PoolClient, runner: QueryRunner, context: AccessContext, reusesPlans: boolean): Promise<void> {
  const configs = Object.entries(settingsOf(context)).map(
    ([name, value]) => `set_config('app.${name}', ${client.escapeLiteral(value)}, true)`,
  );
  if (reusesPlans) configs.push("set_config('plan_cache_mode', 'force_generic_plan', true)");
  await client.query(`BEGIN ISOLATION LEVEL READ COMMITTED; SELECT ${configs.join(', ')}`);
  // `save()` looks at this to open no transaction of its own.
  Object.assign(runner, { isTransactionActive: true, transactionDepth: 1 });
}

/** The statement that remembers the answer, sent with the COMMIT: no round trip of its own, no commit without it. */
function rememberAnswer(client: PoolClient, result: unknown): string {
  const pending = currentIdempotency();
  if (pending === undefined) return '';
  pending.remembered = true;
  const values = [pending.organisation, pending.userId, pending.key, pending.digest, storedAnswer(pending, result)];
  return `INSERT INTO idempotency_key (${IDEMPOTENCY_COLUMNS}) VALUES (${values.map((value) => client.escapeLiteral(value)).join(', ')}); `;
}

async function release(runner: QueryRunner, broken: Error | undefined): Promise<void> {
  if (broken === undefined) {
    await runner.release();
    return;
  }
  const { releasePostgresConnection } = runner as unknown as { releasePostgresConnection?: (error: Error) => Promise<void> };
  await (releasePostgresConnection?.call(runner, broken) ?? runner.release());
}

/** SQLSTATE of a database error, whoever wrapped it. */
export function sqlStateOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null) return undefined;
  const { code, driverError } = error as { code?: unknown; driverError?: unknown };
  if (typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code)) return code;
  return driverError === undefined ? undefined : sqlStateOf(driverError);
}
