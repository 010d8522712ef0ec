import { recordAudit, Transactions } from '@safeguard/persistence';
import { testAuditKeyFile, testDatabase, testSchema } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { AUDIT_SQL } from '../src/index.js';
import { readLogKeys } from '../src/log/log-keys.js';
import { Sequencer } from '../src/log/sequencer.service.js';

/** The library's SQL, with the grants that a service adds. Every caller may read `audit_entry`. */
const LOG_SCHEMA = testSchema(
  `GRANT SELECT, INSERT ON audit_entry, audit_leaf, audit_tile, audit_checkpoint, audit_cosignature TO notification_app;
   GRANT SELECT, DELETE ON audit_pending TO notification_app;
   GRANT EXECUTE ON FUNCTION end_audit_entries TO notification_app;`,
  AUDIT_SQL,
);
export const ORIGIN = 'safeguard.example/api/audit/notification';
export const OLGA = { organisation: 'authority-north', userId: 'issuer|olga', roles: ['officer'] };
export const AUDITOR = { organisation: 'audit-office', userId: 'issuer|ada', roles: ['auditor'] };

/** A test database that holds only an audit log, with helpers to write and sequence entries. */
export class TestAuditLog {
  readonly keys = readLogKeys(testAuditKeyFile(), ORIGIN);
  readonly sequencer: Sequencer;
  /** The time of the last recorded action. */
  at = Date.parse('2027-03-01T09:00:00.000Z');

  private constructor(
    readonly database: TestDatabase,
    readonly dataSource: DataSource,
    readonly transactions: Transactions,
    /** A superuser connection. */
    readonly superuser: pg.Client,
  ) {
    this.sequencer = new Sequencer(transactions, this.keys);
  }

  static async start(): Promise<TestAuditLog> {
    const database = await testDatabase('notification', LOG_SCHEMA);
    const dataSource = await new DataSource({ type: 'postgres', url: database.url('notification_app'), poolSize: 6 }).initialize();
    const superuser = new pg.Client({ connectionString: database.superUrl });
    await superuser.connect();
    return new TestAuditLog(database, dataSource, new Transactions(dataSource), superuser);
  }

  async stop(): Promise<void> {
    await this.dataSource.destroy();
    await this.superuser.end();
    await this.database.drop();
  }

  /** Records `count` actions, one second apart, in batched transactions. */
  async record(count: number, subject = 'a-case'): Promise<void> {
    for (let done = 0; done < count; done += 500) {
      const acts = Array.from({ length: Math.min(500, count - done) }, (_, at) => done + at);
      await this.transactions.run(OLGA, async (tx) => {
        for (const act of acts) {
          this.at += 1_000;
          if (act % 50 !== 0) continue;
          const some = acts.slice(acts.indexOf(act), acts.indexOf(act) + 50);
          const entries = some.map((each) => ({
            action: 'return.decide',
            caller: OLGA,
            subject,
            detail: { act: each, outcome: 'refused' },
          }));
          await recordAudit(tx, entries, new Date(this.at));
        }
      });
    }
  }

  /** Sequences all pending entries. */
  async sequence(): Promise<number> {
    let total = 0;
    for (let taken = -1; taken !== 0; total += taken) taken = await this.sequencer.sequence();
    return total;
  }

  async rows<T extends object>(sql: string, values: readonly unknown[] = []): Promise<T[]> {
    return (await this.superuser.query<T & pg.QueryResultRow>(sql, [...values])).rows;
  }
}
