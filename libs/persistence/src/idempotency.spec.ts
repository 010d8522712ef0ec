import { Body, Controller, HttpCode, Inject, Module, Post } from '@nestjs/common';
import { createService, Problem } from '@safeguard/platform';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { testDatabase, testSchema } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { IsInt, IsOptional, IsString } from 'class-validator';
import request from 'supertest';
import { DataSource } from 'typeorm';
import type { AccessContext } from './access-context.js';
import { purgeIdempotencyKeys } from './idempotency-purge.js';
import { Idempotent } from './idempotency.interceptor.js';
import { PersistenceModule } from './persistence.module.js';
import { IDEMPOTENCY_SQL } from './schema.js';
import { Transactions } from './transactions.js';

const ENTRIES = testSchema(
  `CREATE TABLE entry (entry_id bigint GENERATED ALWAYS AS IDENTITY, text text NOT NULL);
   GRANT SELECT, INSERT ON entry TO notification_app; GRANT SELECT, INSERT, DELETE ON idempotency_key TO notification_app`,
  IDEMPOTENCY_SQL,
);

class EntryDto {
  @IsString() text!: string;
  /** How many entries the sender believes there are. */
  @IsOptional() @IsInt() after?: number;
}

const CALLER: AccessContext = { organisation: 'org', userId: 'u', roles: [] };

@Controller('entries')
class EntryController {
  constructor(@Inject(Transactions) private readonly transactions: Transactions) {}

  @Post()
  @HttpCode(201)
  @Idempotent()
  add(@Body() dto: EntryDto): Promise<{ text: string; quote: string }> {
    return this.transactions.answer(CALLER, async (tx) => {
      const [{ count } = { count: '0' }] = await tx.query<{ count: string }[]>('SELECT count(*) FROM entry');
      if (dto.after !== undefined && Number(count) !== dto.after) throw new Problem('revision-changed', 412, 'It changed.');
      await tx.query('INSERT INTO entry (text) VALUES ($1)', [dto.text]);
      return { text: dto.text, quote: "it's" };
    });
  }

  @Post('forgetful')
  @Idempotent()
  async forgetful(): Promise<void> {
    await this.transactions.run(CALLER, (tx) => tx.query('SELECT 1'));
  }
}

describe('Idempotency-Key', () => {
  let database: TestDatabase;
  let app: NestFastifyApplication;
  const post = (key: string | undefined, body: object, path = '/entries'): request.Test => {
    const call = request(app.getHttpServer()).post(path).send(body);
    return key === undefined ? call : call.set('idempotency-key', key);
  };
  const texts = async (): Promise<string[]> =>
    (await app.get(DataSource).query<{ text: string }[]>('SELECT text FROM entry ORDER BY entry_id')).map((row) => row.text);

  beforeAll(async () => {
    database = await testDatabase('notification', ENTRIES);
    @Module({
      imports: [PersistenceModule.forRoot({ url: database.url('notification_app'), entities: [] })],
      controllers: [EntryController],
    })
    class EntryModule {}
    app = await createService({
      name: 'entries',
      module: EntryModule,
      configure: (made) => {
        made
          .getHttpAdapter()
          .getInstance()
          .addHook('onRequest', (incoming, _reply, done) => {
            Object.assign(incoming, { caller: CALLER });
            done();
          });
      },
    });
  });
  afterAll(async () => {
    await app.close();
    await database.drop();
  });

  test('a write without a key is refused and nothing happens', async () => {
    const response = await post(undefined, { text: 'no key' }).expect(400);
    expect(response.body).toMatchObject({ type: '/problems/idempotency-key-required' });
    expect(await texts()).toEqual([]);
  });

  test('a repeated request returns the first response and has no effect', async () => {
    const first = await post('k-1', { text: 'one' }).expect(201);
    const second = await post('k-1', { text: 'one' }).expect(201);
    expect(second.body).toEqual(first.body);
    expect(first.body).toEqual({ text: 'one', quote: "it's" });
    expect(await texts()).toEqual(['one']);
  });

  test('twenty concurrent repeats have one effect', async () => {
    const answers = await Promise.all(Array.from({ length: 20 }, () => post('k-2', { text: 'two' })));
    expect(answers.map((answer) => answer.status)).toEqual(Array.from({ length: 20 }, () => 201));
    expect(await texts()).toEqual(['one', 'two']);
  });

  test('the same key with another body is refused', async () => {
    const response = await post('k-1', { text: 'other' }).expect(409);
    expect(response.body).toMatchObject({ type: '/problems/idempotency-key-reused' });
    expect(await texts()).toEqual(['one', 'two']);
  });

  test('a repeat is not refused because of what its first attempt changed', async () => {
    await post('k-3', { text: 'three', after: 2 }).expect(201);
    await post('k-3', { text: 'three', after: 2 }).expect(201);
    await post('k-4', { text: 'three', after: 2 }).expect(412);
    expect(await texts()).toEqual(['one', 'two', 'three']);
  });

  test('a refused write may be tried again with its key', async () => {
    await post('k-5', { text: 'four', after: 9 }).expect(412);
    await post('k-5', { text: 'four', after: 9 }).expect(412);
    expect(await texts()).toHaveLength(3);
  });

  test('a handler that does not store its response fails', async () => {
    await post('k-6', {}, '/entries/forgetful').expect(500);
  });

  test('old keys are purged', async () => {
    const owner = await new DataSource({ type: 'postgres', url: database.ownerUrl }).initialize();
    await owner.query("UPDATE idempotency_key SET created_at = now() - interval '4 days' WHERE key = 'k-1'");
    await owner.destroy();
    expect(await purgeIdempotencyKeys(app.get(DataSource))).toBe(1);
    expect(await purgeIdempotencyKeys(app.get(DataSource))).toBe(0);
  });
});
