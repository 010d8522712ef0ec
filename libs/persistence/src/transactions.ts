import { setImmediate } from 'node:timers/promises';
import { QueryRunnerAlreadyReleasedError, QueryRunnerProviderAlreadyReleasedError } from 'typeorm';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import type { PoolClient } from 'pg';
import { SYSTEM } from './access-context.js';
import type { AccessContext } from './access-context.js';
import { currentIdempotency, IDEMPOTENCY_COLUMNS, storedAnswer } from './idempotency-context.js';

export type Tx = EntityManager;

/** serialization_failure and deadlock_detected, after which nothing was written and the database asks for a retry. */
const TRY_AGAIN = new Set(['40001', '40P01']);
const ATTEMPTS = 5;

/** The current access context of each transaction. */
const contexts = new WeakMap<EntityManager, AccessContext>();
const afterCommitJobs = new WeakMap<EntityManager, (() => void)[]>();

/** Runs `job` once, right after the transaction of `tx` commits. It never runs after a rollback. */
export function afterCommit(tx: Tx, job: () => void): void {
  const jobs = afterCommitJobs.get(tx);
  if (jobs === undefined) throw new Error('afterCommit outside a transaction of Transactions.run');
  jobs.push(job);
}

/**
 * Runs part of an action's transaction in the system context. It is for the action's consequences for others, such as asking partners.
 * Everything else in a request runs in the caller's context.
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
    // Restores the previous context. The error is ignored, because a failed transaction cannot write anything more.
    await enter(tx, own).catch(() => undefined);
  }
}

/** Changes exactly one row. Throws otherwise, so that an update that the database filtered out does not count as done. */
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

/** The only way to write. Everything inside `work` commits together or not at all. */
export class Transactions {
  constructor(
    private readonly dataSource: DataSource,
    private readonly reusesPlans = false,
  ) {}

  /**
   * Returns transactions in which each connection plans a statement only once, for work that finds its rows by key. PostgreSQL would plan
   * many statements again on every call, which takes longer than running them. Do not use it for lists and searches, where the best plan
   * for an optional filter depends on its value.
   */
  get byKey(): Transactions {
    return new Transactions(this.dataSource, true);
  }

  /**
   * Runs `work` in one READ COMMITTED transaction in the given context, and returns its result after the commit. It retries on deadlock and
   * serialization failure, so `work` must have no effects outside `tx`.
   */
  async run<T>(context: AccessContext, work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.withRetries(context, work, false);
  }

  /**
   * Like `run`, for the single write transaction of an `@Idempotent()` handler. The same commit stores its result under the request's
   * Idempotency-Key, so that a repeat gets the same answer without effect.
   */
  async answer<T>(context: AccessContext, work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.withRetries(context, work, true);
  }

  private async withRetries<T>(context: AccessContext, work: (tx: Tx) => Promise<T>, answersRequest: boolean): Promise<T> {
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
        // If `work` swallowed a database error, PostgreSQL responds to COMMIT with ROLLBACK.
        if ([ended].flat().at(-1)?.command !== 'COMMIT') throw new Error('The transaction had failed and was rolled back');
      } catch (error) {
        await blockFurtherStatements(runner);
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

/**
 * Blocks further statements. Concurrent work continues when one part fails, and its next statement would otherwise follow the rollback and
 * autocommit.
 */
async function blockFurtherStatements(runner: QueryRunner): Promise<void> {
  runner.query = () => Promise.reject(new Error('The transaction was rolled back'));
  await setImmediate(); // Lets statements that TypeORM has already accepted reach the connection first.
}

/** TypeORM reports a connection that ended between two statements only as released. The rollback's error shows that it was lost. */
const isReleased = (error: unknown): boolean =>
  error instanceof QueryRunnerAlreadyReleasedError || error instanceof QueryRunnerProviderAlreadyReleasedError;

/** Opens the transaction and sets its context in one round trip. TypeORM's own start would take four. */
async function begin(client: PoolClient, runner: QueryRunner, context: AccessContext, reusesPlans: boolean): Promise<void> {
  const configs = Object.entries(settingsOf(context)).map(
    ([name, value]) => `set_config('app.${name}', ${client.escapeLiteral(value)}, true)`,
  );
  if (reusesPlans) configs.push("set_config('plan_cache_mode', 'force_generic_plan', true)");
  await client.query(`BEGIN ISOLATION LEVEL READ COMMITTED; SELECT ${configs.join(', ')}`);
  // Marks the transaction as active, so that `save()` does not open another transaction.
  Object.assign(runner, { isTransactionActive: true, transactionDepth: 1 });
}

/**
 * Returns the statement that stores the response for the Idempotency-Key. It is sent with the COMMIT, so it needs no round trip and cannot
 * be left out.
 */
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

/** Returns the SQLSTATE of a database error, even a wrapped one. */
export function sqlStateOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null) return undefined;
  const { code, driverError } = error as { code?: unknown; driverError?: unknown };
  if (typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code)) return code;
  return driverError === undefined ? undefined : sqlStateOf(driverError);
}
