import { entityMismatches, testDatabase, testSchema } from '@safeguard/testing';
import { Column, DataSource, Entity, PrimaryColumn } from 'typeorm';
import { SERVICE_POOL_OPTIONS } from './preparing-client.js';
import { Transactions } from './transactions.js';
import type { TestDatabase } from '@safeguard/testing';

@Entity('memo')
class Memo {
  @PrimaryColumn('text') id!: string;
  @Column('text') organisation!: string;
  @Column('text', { array: true }) tags!: string[];
  @Column('timestamptz', { name: 'read_at', nullable: true }) readAt!: Date | null;
}

const officerOf = (organisation: string) => ({ organisation, userId: 'issuer|olga', roles: ['officer'] });
const memo = (id: string, organisation: string) => ({ id, organisation, tags: ['a'], readAt: null });

let database: TestDatabase;
let dataSource: DataSource;
let transactions: Transactions;

beforeAll(async () => {
  database = await testDatabase('notification', testSchema(''));
  const owner = await new DataSource({ type: 'postgres', url: database.ownerUrl }).initialize();
  await owner.query(`
    CREATE TABLE memo (id text PRIMARY KEY, organisation text NOT NULL, tags text[] NOT NULL, read_at timestamptz);
    ALTER TABLE memo ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON memo USING (organisation = current_setting('app.organisation', true));
    GRANT SELECT, INSERT, UPDATE ON memo TO notification_app`);
  await owner.destroy();
  const url = database.url('notification_app');
  dataSource = await new DataSource({ type: 'postgres', url, entities: [Memo], extra: SERVICE_POOL_OPTIONS }).initialize();
  transactions = new Transactions(dataSource);
});
afterAll(async () => {
  await dataSource.destroy();
  await database.drop();
});

describe('a repository of a transaction', () => {
  test('obeys the row-level security of the caller', async () => {
    await transactions.run(officerOf('north'), (tx) => tx.getRepository(Memo).insert(memo('n', 'north')));
    const seenBy = (organisation: string) => transactions.run(officerOf(organisation), (tx) => tx.getRepository(Memo).findBy({ id: 'n' }));
    expect(await seenBy('north')).toEqual([memo('n', 'north')]);
    expect(await seenBy('south')).toEqual([]);
    const foreign = transactions.run(officerOf('south'), (tx) => tx.getRepository(Memo).insert(memo('s', 'north')));
    await expect(foreign).rejects.toThrow('row-level security');
  });

  test('rolls back with the transaction, also after save()', async () => {
    const failing = transactions.run(officerOf('west'), async (tx) => {
      await tx.getRepository(Memo).save(memo('w', 'west'));
      throw new Error('refused');
    });
    await expect(failing).rejects.toThrow('refused');
    expect(await transactions.run(officerOf('west'), (tx) => tx.getRepository(Memo).count())).toBe(0);
  });
});

describe('entityMismatches', () => {
  test('accepts an entity that matches its table', async () => {
    expect(await entityMismatches(database.ownerUrl, [Memo])).toEqual([]);
  });

  test('names wrong tables, columns, types, nullability and keys', async () => {
    @Entity('memo')
    class Wrong {
      @PrimaryColumn('text') organisation!: string;
      @Column('text') tags!: string;
      @Column('timestamptz', { name: 'read_at' }) readAt!: Date;
      @Column('text') title!: string;
    }
    @Entity('nowhere')
    class Absent {
      @PrimaryColumn('text') id!: string;
    }
    expect(await entityMismatches(database.ownerUrl, [Wrong, Absent])).toEqual([
      'Wrong.tags: declared text NOT NULL, but tags is text[] NOT NULL',
      'Wrong.readAt: declared timestamp with time zone NOT NULL, but read_at is timestamp with time zone',
      'Wrong.title: declared text NOT NULL, but title is missing',
      'Wrong: the primary key (organisation) is not unique in memo',
      'Absent: table nowhere does not exist',
    ]);
  });
});
