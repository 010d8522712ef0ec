import { randomUUID } from 'node:crypto';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { addDays, dayOf } from '@safeguard/contracts';
import { Clock, loadConfig } from '@safeguard/platform';
import type { DemoUserName } from '@safeguard/identity';
import { declareTopology } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { AdjustableClock, testAuditKeyFile, testDatabase, testIssuer, testVhost, until, untilWaitingForLock } from '@safeguard/testing';
import type { TestDatabase, TestIssuer, TestVhost } from '@safeguard/testing';
import * as fc from 'fast-check';
import pg from 'pg';
import request from 'supertest';
import { serviceWithoutTimers } from '../../../../libs/messaging/test/drain.js';
import { importInform2025 } from '../../test/inform-2025.js';
import { Probe } from '../../../../libs/messaging/test/harness.js';
import { CountryRiskConfig } from '../country-risk.config.js';
import { countryRiskOptions } from '../country-risk.service-options.js';
import { SCHEMA } from '../database/index.js';
import { evidenceOf } from '../review/case-readings.js';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import type { KnownLevel } from '../rulebook/rulebook-content.js';
import type { IndicatorValue } from './dimension-level.js';
import { readProfile } from './profile.js';
import type { RegionNote } from './profile.js';
import { ProfileService } from './profile.service.js';
import { loweringStillApplies, readRegion } from './region-override.js';
import type { RegionOverride } from './region-override.js';

const rulebook = loadRulebook();
const rules = rulebook.content.destination;
const TODAY = '2026-02-01';
const value = (indicator: string, amount: number, region: string | null = null, referenceEnd = '2025-12-31'): IndicatorValue => ({
  indicator,
  region,
  value: amount,
  publisher: 'p',
  edition: 'e',
  referencePeriod: '2025',
  referenceEnd,
  licence: 'l',
  source: 's',
  importId: 'i',
  checksum: 'c',
});
const override = (effect: 'raise' | 'lower', level: KnownLevel, parts: Partial<RegionOverride> = {}): RegionOverride => ({
  region: 'MX-YUC',
  dimension: 'D1',
  effect,
  level,
  source: 's',
  from: '2026-01-01',
  until: '2026-03-01',
  ...parts,
});
const d1 = (values: readonly IndicatorValue[], overrides: readonly RegionOverride[], region: string | null, today = TODAY) =>
  readRegion(values, overrides, rules, today, region).find(({ code }) => code === 'D1')?.level;

const MEXICO = [value('ucdp-deaths', 13_877), value('ucdp-deaths-per-million', 109), value('wgi-political-stability', 22)];

describe('region overrides', () => {
  test('a region’s D1 uses the fresh regional figure, and takes the worse level if the population is unknown', () => {
    const regional = [...MEXICO, value('ucdp-deaths', 12, 'MX-YUC'), value('ucdp-deaths', 1_400, 'MX-GUA')];
    expect([d1(regional, [], 'MX-YUC'), d1(regional, [], 'MX-GUA'), d1(regional, [], 'MX-SON'), d1(regional, [], null)]).toEqual([
      'low',
      'extreme',
      'extreme',
      'extreme',
    ]);
    expect(d1([...MEXICO, value('ucdp-deaths', 12, 'MX-YUC', '2022-12-31')], [], 'MX-YUC')).toBe('extreme');
  });

  test("last year's figure does not soften a war, and a region that was worse then stays worse", () => {
    const before = (indicator: string, amount: number, region: string | null = null) => value(indicator, amount, region, '2024-12-31');
    const war = value('ucdp-deaths', 13_877);
    expect(d1([war, before('ucdp-deaths', 0, 'MX-YUC')], [], 'MX-YUC')).toBe('extreme');
    expect(d1([war, before('ucdp-deaths-per-million', 0.2)], [], null)).toBe('extreme');
    expect(d1([value('ucdp-deaths', 3), before('ucdp-deaths', 300, 'MX-GUA')], [], 'MX-GUA')).toBe('high');
  });

  test('a rate or regional count from before a correction does not lower a war’s level, except under released rulebooks', () => {
    const corrected = { ...value('ucdp-deaths', 13_877), importId: 'j' };
    const rate = value('ucdp-deaths-per-million', 0.2);
    const values = [corrected, rate, { ...value('ucdp-deaths', 0, 'MX-YUC'), countryThen: 26 }];
    expect([d1(values, [], null), d1(values, [], 'MX-YUC')]).toEqual(['extreme', 'extreme']);
    expect(['j', 'k'].map((importId) => d1([corrected, { ...rate, importId }], [], null))).toEqual(['high', 'high']);
    expect(d1([value('ucdp-deaths', 3), { ...value('ucdp-deaths', 300, 'MX-GUA'), countryThen: 300 }], [], 'MX-GUA')).toBe('high');
    const dimensions = rules.dimensions.map((each) => ({
      ...each,
      indicators: each.indicators.map(({ correctionsCount: _, ...rule }) => rule),
    }));
    expect([null, 'MX-YUC'].map((region) => readRegion(values, [], { ...rules, dimensions }, TODAY, region)[0]?.level)).toEqual([
      'high',
      'low',
    ]);
  });

  test('a region with a worse level than its peaceful country sets the level when the region of return is unknown', () => {
    const quiet = [value('ucdp-deaths', 3), value('ucdp-deaths', 300, 'MX-GUA')];
    expect([d1(quiet, [], 'MX-GUA'), d1(quiet, [], null), d1(quiet, [], 'MX-YUC')]).toEqual(['high', 'high', 'low']);
  });

  test('regional data applies to contained and containing regions, but lowering applies only to the named region', () => {
    const quiet = [value('ucdp-deaths', 3)];
    const raised = [override('raise', 'high', { region: 'PH-14' })];
    expect([d1(quiet, raised, 'PH-LAS'), d1(quiet, raised, 'PH-13')]).toEqual(['high', 'low']);
    expect(d1(quiet, [override('raise', 'high', { region: 'PH-LAS' })], 'PH-14')).toBe('high');
    const figures = [...quiet, value('ucdp-deaths', 300, 'PH-14')];
    expect([d1(figures, [], 'PH-LAS'), d1(figures, [], 'PH-13')]).toEqual(['high', 'low']);
    expect(d1([...figures, value('ucdp-deaths', 5, 'PH-LAS')], [], 'PH-LAS')).toBe('low');
    expect(d1([value('ucdp-deaths', 1_500)], [override('lower', 'high', { region: 'PH-14' })], 'PH-LAS')).toBe('extreme');
  });

  test.each<[string, number | null, readonly RegionOverride[], string | null, string, string]>([
    ['not once it is worse than was judged', 1_500, [override('lower', 'moderate')], 'MX-YUC', TODAY, 'extreme'],
    ['never below moderate', 150, [override('lower', 'moderate')], 'MX-YUC', TODAY, 'moderate'],
    ['moderate stays', 30, [override('lower', 'moderate')], 'MX-YUC', TODAY, 'moderate'],
    ['low stays low', 3, [override('lower', 'moderate')], 'MX-YUC', TODAY, 'low'],
    ['no further than was agreed', 1_500, [override('lower', 'high')], 'MX-YUC', TODAY, 'high'],
    ['twice is still one step', 1_500, [override('lower', 'high'), override('lower', 'moderate')], 'MX-YUC', TODAY, 'high'],
    ['not elsewhere', 1_500, [override('lower', 'high')], 'MX-GUA', TODAY, 'extreme'],
    ['not where the region is unknown', 1_500, [override('lower', 'high')], null, TODAY, 'extreme'],
    ['not after its last day', 1_500, [override('lower', 'high')], 'MX-YUC', '2026-03-02', 'extreme'],
    ['not before its first', 1_500, [override('lower', 'high', { from: '2026-02-02' })], 'MX-YUC', TODAY, 'extreme'],
    ['an unknown level is not lowered', null, [override('lower', 'moderate')], 'MX-YUC', TODAY, 'unknown'],
    ['raised at once', 3, [override('raise', 'high')], 'MX-YUC', TODAY, 'high'],
    ['raised where the region is unknown', 3, [override('raise', 'high')], null, TODAY, 'high'],
    ['raising never lowers', 1_500, [override('raise', 'moderate')], 'MX-YUC', TODAY, 'extreme'],
    ['raising an unknown level to less than extreme leaves it unknown', null, [override('raise', 'high')], 'MX-YUC', TODAY, 'unknown'],
    [
      'a raising override prevails over a lowering one',
      1_500,
      [override('lower', 'high'), override('raise', 'extreme')],
      'MX-YUC',
      TODAY,
      'extreme',
    ],
  ])('%s', (_, deaths, overrides, region, today, expected) => {
    const values = deaths === null ? [] : [value('ucdp-deaths', deaths)];
    expect(d1(values, overrides, region, today)).toBe(expected);
  });

  test('property: overrides lower only D1, by at most one step and never below moderate', async () => {
    const LEVELS: readonly KnownLevel[] = ['low', 'moderate', 'high', 'extreme'];
    const overrides = fc.array(
      fc.record({
        region: fc.constantFrom('MX-YUC', 'MX-GUA'),
        dimension: fc.constantFrom('D1', 'D2', 'D6'),
        effect: fc.constantFrom('raise' as const, 'lower' as const),
        level: fc.constantFrom(...LEVELS),
      }),
      { maxLength: 6 },
    );
    await fc.assert(
      fc.property(overrides, fc.integer({ min: 0, max: 3_000 }), fc.constantFrom('MX-YUC', null), (drawn, deaths, region) => {
        const lawful = drawn.filter(({ effect, dimension, level }) => effect === 'raise' || (dimension === 'D1' && level !== 'low'));
        const values = [value('ucdp-deaths', deaths), value('wgi-rule-of-law', 50), value('human-development-index', 0.6)];
        const read = (list: readonly RegionOverride[]) =>
          readRegion(values, list, rules, TODAY, region).map(({ level }) => LEVELS.indexOf(level as KnownLevel));
        const before = read([]);
        const after = read(lawful.map((one) => override(one.effect, one.level, one)));
        for (const [index, level] of before.entries()) {
          const least = index === 0 && region !== null ? Math.min(level, Math.max(level - 1, 1)) : level;
          expect(after[index]).toBeGreaterThanOrEqual(least);
        }
      }),
      { numRuns: process.env['TEST_FULL'] === '1' ? 3_000 : 600 },
    );
  });
});

describe('an invalidated lowering', () => {
  const older = { ...rules, reassuresNarrowly: false };
  const note = (region: string | null, outcome: 'favourable' | 'adverse', validFrom: string): RegionNote => ({
    region,
    record: { kind: 'EV-06', outcome, basis: 'issued', issuerRole: 'analyst', validFrom, validUntil: null },
  });
  const read = (level: KnownLevel, notes: RegionNote[], by = rules) =>
    readProfile(
      { country: 'MX', version: 1, indicators: MEXICO, flags: [], notes, overrides: [override('lower', level)] },
      by,
      TODAY,
      'MX-YUC',
    ).dimensions['D1'];
  const answered = [
    note('MX-YUC', 'favourable', '2026-01-01'),
    note(null, 'adverse', '2026-01-10'),
    note(null, 'favourable', '2026-01-20'),
  ];

  test('after a country-wide warning, is restored only by a note on the region', () => {
    expect([read('high', answered), read('high', [...answered, note('MX-YUC', 'favourable', '2026-01-21')])]).toEqual(['extreme', 'high']);
  });

  test('still applies under an older rulebook', () => {
    expect([read('high', answered, older), read('moderate', [], older)]).toEqual(['high', 'high']);
  });
});

test('a lowering is invalidated by a growing count that is extreme only in its region', () => {
  const figures = (deaths: number) => [
    value('ucdp-deaths', deaths),
    value('ucdp-deaths-per-million', 5),
    { ...value('ucdp-deaths', 900, 'MX-YUC'), countryThen: 2000 },
  ];
  const lowering = override('lower', 'high', { region: 'MX-YUC' });
  expect([2200, 9000].map((deaths) => loweringStillApplies(lowering, [figures(2200), figures(deaths)], rules, TODAY))).toEqual([
    true,
    false,
  ]);
});

describe('over HTTP', () => {
  let database: TestDatabase;
  let vhost: TestVhost;
  let issuer: TestIssuer;
  let app: NestFastifyApplication;
  let probe: Probe;
  const clock = new AdjustableClock('2026-02-01T00:00:00Z');

  beforeAll(async () => {
    [database, vhost, issuer] = await Promise.all([testDatabase('country-risk', SCHEMA), testVhost(), testIssuer()]);
    const config = loadConfig(CountryRiskConfig, {
      DATABASE_URL: database.url('country_risk_app'),
      AMQP_URL: vhost.url,
      OIDC_ISSUERS: JSON.stringify(issuer.issuers),
      COUNTRY_RISK_SNAPSHOT: 'false',
      AUDIT_KEY_FILE: testAuditKeyFile(),
    });
    app = await serviceWithoutTimers(countryRiskOptions(config), [[Clock, clock]]);
    await importInform2025(app);
    await declareTopology(vhost.url);
    probe = await Probe.open(vhost.url);
  });
  afterAll(async () => {
    await app.close();
    await Promise.all([probe.close(), issuer.close(), vhost.remove(), database.drop()]);
  });

  const second = 'anton.analyst';
  const as = async (user: Parameters<TestIssuer['token']>[0]) => ({
    authorization: `Bearer ${await issuer.token(user)}`,
    'idempotency-key': randomUUID(),
  });
  const post = async (path: string, body: object, user: Parameters<TestIssuer['token']>[0] = 'ana.analyst', country = 'MX') =>
    request(app.getHttpServer())
      .post(`/api/countries/${country}/${path}`)
      .set(await as(user))
      .send(body);
  const agree = (noteId: string) => post(`region-notes/${noteId}/confirmation`, {}, second);
  const levelOf = async (query: string): Promise<string> =>
    (
      await request(app.getHttpServer())
        .get(`/api/countries/MX${query}`)
        .set(await as('ana.analyst'))
    ).body.dimensions[0].level;

  test('lowering needs a favourable note and a second analyst and expires; raising applies at once until two analysts end it', async () => {
    const deaths = {
      indicator: 'ucdp-deaths',
      value: '5000',
      publisher: 'UCDP GED',
      edition: 'GED 26.1',
      referencePeriod: '2025',
      referenceEnd: '2025-12-31',
      licence: 'CC BY 4.0',
      source: 'https://ucdp.uu.se',
    };
    expect((await post('indicators', deaths)).status).toBe(201);
    expect(await levelOf('?region=MX-YUC')).toBe('extreme');
    const note = {
      region: 'MX-YUC',
      outcome: 'favourable',
      dated: '2026-01-20',
      summary: 'No event was located there in two years.',
      source: 'field visit',
    };
    const { noteId } = (await post('region-notes', note)).body as { noteId: string };
    const lower = {
      region: 'MX-YUC',
      dimension: 'D1',
      effect: 'lower',
      level: 'high',
      source: 'UCDP and field visit',
      from: '2026-02-01',
      noteId,
    };
    expect((await post('region-overrides', lower)).body.errors).toMatchObject([{ pointer: '#/noteId' }]);
    // Intake knows which accounts are linked. While it does not answer, no account is accepted as a second person.
    expect((await agree(noteId)).status).toBe(503);
    await probe.answerFor('intake', { same: false });
    await until(async () => (await agree(noteId)).status === 200);
    for (const [change, pointer] of [
      [{ noteId: undefined }, '#/noteId'],
      [{ noteId: randomUUID() }, '#/noteId'],
      [{ region: 'MX-GUA' }, '#/noteId'],
      [{ region: 'GT-GU' }, '#/region'],
      [{ dimension: 'D2' }, '#/dimension'],
      [{ dimension: 'D11' }, '#/dimension'],
      [{ level: 'low' }, '#/level'],
      [{ level: 'moderate' }, '#/level'],
      [{ from: '2026-01-01' }, '#/from'],
      [{ from: '2026-05-03' }, '#/noteId'],
      [{ until: '2026-05-03' }, '#/until'],
    ] as const) {
      const refusal = await post('region-overrides', { ...lower, ...change });
      expect([pointer, refusal.status, refusal.body.errors?.map((error: { pointer: string }) => error.pointer)]).toEqual([
        pointer,
        422,
        expect.arrayContaining([pointer]),
      ]);
    }
    const proposed = await post('region-overrides', lower);
    expect(proposed.body).toMatchObject({ stands: false, until: '2026-05-02' });
    expect(await levelOf('?region=MX-YUC')).toBe('extreme');
    const confirmation = `region-overrides/${String(proposed.body.overrideId)}/confirmation`;
    expect((await post(confirmation, {})).body.type).toBe('/problems/second-analyst');
    expect((await post(confirmation, {}, 'olga.officer')).status).toBe(403);
    expect((await post(confirmation, {}, second)).body).toMatchObject({ stands: true });
    expect((await post(confirmation, {}, second)).body.type).toBe('/problems/override-stands');
    expect([await levelOf('?region=MX-YUC'), await levelOf('?region=MX-GUA'), await levelOf('')]).toEqual(['high', 'extreme', 'extreme']);
    clock.set('2026-05-03T00:00:00Z');
    expect(await levelOf('?region=MX-YUC')).toBe('extreme');
    clock.set('2026-02-01T00:00:00Z');
    const raised = await post('region-overrides', { ...lower, noteId: undefined, effect: 'raise', level: 'extreme' });
    expect(raised.body).toMatchObject({ stands: true, until: null });
    expect(await levelOf('?region=MX-YUC')).toBe('extreme');
    const end = `region-overrides/${String(raised.body.overrideId)}/end`;
    const reason = 'The report it rested on was withdrawn.';
    expect((await post(end, { reason })).body).toMatchObject({ stands: true });
    expect((await post(end, { reason })).body.type).toBe('/problems/second-analyst');
    const { body: open } = await request(app.getHttpServer())
      .get('/api/countries/MX/region-overrides')
      .set(await as(second));
    const asked = { effect: 'raise', endAskedBy: expect.stringContaining('ana.analyst'), endAskedReason: reason };
    expect(open.items).toContainEqual(expect.objectContaining(asked));
    expect(await levelOf('?region=MX-YUC')).toBe('extreme');
    expect((await post(end, { reason }, second)).body).toMatchObject({ stands: false });
    expect((await post(end, { reason }, second)).body.type).toBe('/problems/already-ended');
    expect(await levelOf('?region=MX-YUC')).toBe('high');
    // Ending a lowering raises the region's level, so one analyst is enough.
    expect((await post(confirmation.replace('confirmation', 'end'), { reason })).body).toMatchObject({ stands: false });
    expect(await levelOf('?region=MX-YUC')).toBe('extreme');
  });

  test.each([
    ['past', { from: '2025-02-01', until: '2025-03-01' }],
    ['current', { from: '2026-02-02' }],
    ['ahead', { from: '2027-02-01' }],
  ])('the response to raising a region says whether the override is in force: %s', async (timing, days) => {
    clock.set('2026-02-01T00:00:00Z');
    const { body } = await request(app.getHttpServer())
      .post('/api/countries/CL/region-overrides')
      .set(await as('ana.analyst'))
      .send({ region: 'CL-AP', dimension: 'D1', effect: 'raise', level: 'high', source: 'An invented report', ...days });
    expect(body).toMatchObject({ timing, ...days });
  });

  test('lists active warnings before past events and entries with the value "no", and pages through every event', async () => {
    await app.get(Transactions).run(SYSTEM, (tx) =>
      tx.query(
        `INSERT INTO flag_entry (flag_entry_id, country, flag, value, source, from_day, until_day, recorded_at, recorded_by)
         SELECT gen_random_uuid(), 'FJ', 'crisisEvent', CASE n % 2 WHEN 0 THEN 'yes' ELSE 'no' END, 'invented ' || n, '2025-01-01',
           CASE WHEN n > 0 AND n % 2 = 0 THEN date '2025-02-01' END, date '2025-01-01' + least(n, 1), 'feed' FROM generate_series(0, 502) n`,
      ),
    );
    const page = async (cursor?: string) =>
      (
        await request(app.getHttpServer())
          .get('/api/country-events')
          .query({ country: 'FJ', cursor })
          .set(await as(second))
      ).body;
    const first = await page();
    expect(first.items[0].source).toBe('invented 0');
    const last = await page(first.next);
    const sources = new Set([...first.items, ...last.items].map(({ source }) => source));
    expect([last.items.length, last.next, sources.size]).toEqual([3, null, 503]);
    expect((await page('none')).type).toBe('/problems/bad-cursor');
  });

  test('ending a crisis needs two analysts, also in the database, but one analyst can end an entry with the value "no"', async () => {
    const events = async (path: string, body: object, user: DemoUserName = 'ana.analyst') =>
      (
        await request(app.getHttpServer())
          .post(`/api/country-events${path}`)
          .set(await as(user))
          .send(body)
      ).body;
    const get = async (path: string) =>
      (
        await request(app.getHttpServer())
          .get(path)
          .set(await as(second))
      ).body;
    const crisis = async () => (await get('/api/countries/PE')).flagValues.crisisEvent;
    const input = { country: 'PE', flag: 'crisisEvent', source: 'invented', from: '2026-01-30' };
    const end = `/${String((await events('', { ...input, value: 'yes' })).eventId)}/end`;
    const reason = 'The fighting has ended.';
    const first = await events(end, { reason });
    expect([await crisis(), first.stands]).toEqual(['yes', true]);
    expect((await events(end, { reason })).type).toBe('/problems/second-analyst');
    expect((await get('/api/country-events?country=PE')).items).toMatchObject([{ endAskedReason: reason, endedAt: null }]);
    const alone = `UPDATE flag_entry SET ended_at = now(), ended_by = end_asked_by, end_reason = 'x' WHERE country = 'PE'`;
    await expect(app.get(Transactions).run(SYSTEM, (tx) => tx.query(alone))).rejects.toThrow(/flag_entry_stands_until_two_agree/);
    await probe.answerFor('intake', { same: false });
    expect(await events(end, { reason }, second)).toMatchObject({ stands: false });
    expect(await crisis()).not.toBe('yes');
    const calm = await events('', { ...input, value: 'no' });
    expect(await events(`/${String(calm.eventId)}/end`, { reason })).toMatchObject({ stands: false });
  });

  test.each([
    {
      ...{ path: 'country-events', id: 'eventId', act: 'end', said: { country: 'BO', flag: 'crisisEvent', value: 'yes', from: TODAY } },
      late: `UPDATE flag_entry SET ended_at = $2, ended_by = 'other', end_reason = 'x' WHERE flag_entry_id = $1`,
    },
    {
      ...{ path: 'countries/BO/region-overrides', id: 'overrideId', act: 'end' },
      said: { region: 'BO-L', dimension: 'D1', effect: 'raise', level: 'extreme', from: TODAY },
      late: `UPDATE region_override SET ended_at = $2, ended_by = 'other', end_reason = 'x' WHERE region_override_id = $1`,
    },
    {
      ...{ path: 'countries/BO/region-notes', id: 'noteId', act: 'retraction' },
      said: { outcome: 'adverse', dated: TODAY, summary: 'Invented for this test.' },
      late: `INSERT INTO region_note_retraction (region_note_id, retracted_at, retracted_by, reason) VALUES ($1, $2, 'other', 'Invented for this test.')`,
    },
  ])(
    'any analyst can cancel an end request, and it expires after 72 hours, also in the database: $path',
    async ({ path, id, act, said: input, late }) => {
      const send = async (to: string, body: object, user: DemoUserName) =>
        (
          await request(app.getHttpServer())
            .post(`/api/${to}`)
            .set(await as(user))
            .send(body)
        ).body;
      const get = async (from: string) =>
        (
          await request(app.getHttpServer())
            .get(`/api/${from}`)
            .set(await as(second))
        ).body;
      const made = String((await send(path, { ...input, source: 'invented' }, second))[id]);
      const reason = 'The fighting has ended.';
      const end = (user: DemoUserName) => send(`${path}/${made}/${act}`, { reason }, user);
      const shown = async () => [
        (await get(path)).items.find((item: Record<string, unknown>) => item[id] === made).endAskedReason,
        (await get('country-events?country=BO')).awaitingSecond,
      ];
      const keep = (user: DemoUserName) => send(`${path}/${made}/keeping`, {}, user);
      for (const keeper of ['ana.analyst', second] as const) {
        expect(await end(second)).toMatchObject({ stands: true });
        expect((await keep('olga.officer')).status).toBe(403);
        expect([(await keep(keeper)).stands, await shown()]).toEqual([true, [null, []]]);
      }
      try {
        expect(await end('ana.analyst')).toMatchObject({ stands: true });
        clock.set('2026-02-04T01:00:00Z');
        const lapsed = await shown();
        expect(await end(second)).toMatchObject({ stands: true });
        expect([lapsed, await shown()]).toEqual([
          [null, []],
          [reason, ['BO']],
        ]);
        const analyst = { ...SYSTEM, roles: ['analyst'] };
        await expect(app.get(Transactions).run(analyst, (tx) => tx.query(late, [made, '2026-02-07T02:00:00Z']))).rejects.toMatchObject({
          constraint: expect.stringMatching(/_in_time$/),
        });
        clock.set('2026-02-07T00:00:00Z');
        expect((await end(second)).type).toBe('/problems/second-analyst');
        expect(await end('ana.analyst')).toMatchObject({ stands: false });
        expect((await keep(second)).type).toMatch(/already-ended|not-found/);
      } finally {
        clock.set('2026-02-01T00:00:00Z');
      }
    },
  );

  test('a regional warning is shown, however old, until a later note on that region supersedes it', async () => {
    const noted = async (note: object): Promise<unknown> => {
      const { noteId, stands } = (await post('region-notes', { summary: 'Invented for this test.', source: 'invented', ...note })).body;
      if (stands !== true) expect((await agree(noteId)).status).toBe(200);
      const { body } = await request(app.getHttpServer())
        .get('/api/countries/MX')
        .set(await as('ana.analyst'));
      return body.regionWarnings;
    };
    const warning = { region: 'MX-GUA', dated: '2025-01-10' };
    expect(await noted({ ...warning, outcome: 'adverse' })).toEqual([warning]);
    expect(await noted({ outcome: 'favourable', dated: '2026-01-30' })).toEqual([warning]);
    expect(await noted({ region: 'MX-GUA', outcome: 'favourable', dated: '2025-02-01' })).toEqual([]);
  });

  test('a country-wide warning is shown until a later note supersedes it', async () => {
    const noted = async (outcome: string, dated: string): Promise<unknown> => {
      const analyst = await as('ana.analyst');
      const note = { outcome, dated, summary: 'Invented for this test.', source: 'invented' };
      const { body: made } = await request(app.getHttpServer()).post('/api/countries/PE/region-notes').set(analyst).send(note).expect(201);
      if (outcome === 'favourable')
        await request(app.getHttpServer())
          .post(`/api/countries/PE/region-notes/${String(made.noteId)}/confirmation`)
          .set(await as(second));
      const { body } = await request(app.getHttpServer()).get('/api/countries/PE').set(analyst);
      return [body.regionWarnings, body.flagValues.placeWarned];
    };
    expect(await noted('adverse', '2025-01-10')).toEqual([[{ region: null, dated: '2025-01-10' }], 'yes']);
    expect(await noted('favourable', '2025-01-11')).toEqual([[], 'no']);
  });

  test('a profile version records the day on which a place worsened, and later versions keep it', async () => {
    const enter = async (path: string, body: object) =>
      request(app.getHttpServer())
        .post(`/api/countries/CO/${path}`)
        .set(await as('ana.analyst'))
        .send(body)
        .expect(201);
    const worseSince = async () => {
      const profiles = await app.get(Transactions).run(SYSTEM, (tx) => app.get(ProfileService).current(tx, ['CO']));
      return ['CO-ANT', 'CO-BOY', null].map((region) => readProfile(profiles.get('CO')!, rules, '2026-02-02', region).worseSince);
    };
    await enter('indicators', {
      ...{ indicator: 'ucdp-deaths', value: '300', publisher: 'UCDP GED', edition: 'GED 26.1' },
      ...{ referencePeriod: '2025', referenceEnd: '2025-12-31', licence: 'CC BY 4.0', source: 'https://ucdp.uu.se' },
    });
    expect(await worseSince()).toEqual([undefined, undefined, undefined]);
    // The override is backdated, so that only the profile version shows when it became known.
    await enter('region-overrides', {
      region: 'CO-ANT',
      dimension: 'D1',
      effect: 'raise',
      level: 'extreme',
      source: 'field visit',
      from: '2026-01-10',
    });
    expect(await worseSince()).toEqual([TODAY, undefined, TODAY]);
    const stored = await app.get(Transactions).run(SYSTEM, (tx) => app.get(ProfileService).current(tx, ['CO']));
    expect(stored.get('CO')?.worsened?.['CO-ANT']).toMatch(`${TODAY}T00:`);
    clock.set('2026-02-02T00:00:00Z');
    await enter('region-notes', { outcome: 'adverse', dated: TODAY, summary: 'Invented for this test.', source: 'invented' });
    clock.set('2026-02-01T00:00:00Z');
    expect(await worseSince()).toEqual([TODAY, undefined, TODAY]);
  });

  const noteOn = (region: string, outcome: string, dated: string) =>
    post('region-notes', { region, outcome, dated, summary: 'Invented for this test.', source: 'invented' });
  const retract = (noteId: string, user?: DemoUserName) =>
    post(`region-notes/${noteId}/retraction`, { reason: 'It was meant for another region.' }, user);

  test('a warning may be dated tomorrow (for eastern time zones) and applies at once, but a favourable note may not be', async () => {
    const noted = async (outcome: string, days: number) => (await noteOn('MX-TLA', outcome, addDays(dayOf(clock.now()), days))).status;
    expect([await noted('favourable', 1), await noted('adverse', 2), await noted('adverse', 1)]).toEqual([422, 422, 201]);
    const { body } = await request(app.getHttpServer())
      .get('/api/countries/MX?region=MX-TLA')
      .set(await as('ana.analyst'));
    expect(body.flagValues.placeWarned).toBe('yes');
  });

  test('rejects a warning that is already superseded, and lets analysts list and retract a mistaken note', async () => {
    const get = async (path: string, user: 'ana.analyst' | 'olga.officer' = 'ana.analyst') =>
      request(app.getHttpServer())
        .get(`/api/countries/MX${path}`)
        .set(await as(user));
    const isWarned = async (): Promise<unknown> => (await get('?region=MX-SON')).body.flagValues.placeWarned;
    const { body: warning } = await noteOn('MX-SON', 'adverse', '2025-01-10');
    const { body: answer } = await noteOn('MX-SON', 'favourable', '2026-01-20');
    expect((await noteOn('MX-SON', 'adverse', '2026-01-19')).body.errors).toMatchObject([{ pointer: '#/dated', rule: 'warning-answered' }]);
    expect((await get('/region-notes')).body.items).toContainEqual(
      expect.objectContaining({ noteId: warning.noteId, summary: 'Invented for this test.' }),
    );
    expect([(await get('/region-notes', 'olga.officer')).status, (await retract(answer.noteId, 'olga.officer')).status]).toEqual([
      403, 403,
    ]);
    expect(await isWarned()).toBe('yes');
    expect([(await agree(answer.noteId)).status, await isWarned()]).toEqual([200, 'no']);
    expect([(await retract(answer.noteId)).status, await isWarned()]).toEqual([200, 'yes']);
    await retract(warning.noteId);
    expect([(await retract(warning.noteId, second)).status, await isWarned()]).toEqual([200, 'no']);
    expect([(await retract(warning.noteId)).status, (await retract(randomUUID())).status]).toEqual([404, 404]);
    expect((await get('/region-notes')).body.items).not.toContainEqual(expect.objectContaining({ noteId: warning.noteId }));
  });

  test('a warning applies until two analysts have retracted it, also in the database', async () => {
    const { noteId } = (await noteOn('MX-TAB', 'adverse', TODAY)).body;
    const alone = `INSERT INTO region_note_retraction SELECT region_note_id, 'x', now(), recorded_by FROM region_note WHERE region = 'MX-TAB'`;
    const byStatement = () => app.get(Transactions).run(SYSTEM, (tx) => tx.query(alone));
    const first = await retract(noteId);
    const { body } = await request(app.getHttpServer())
      .get('/api/countries/MX?region=MX-TAB')
      .set(await as(second));
    expect([body.flagValues.placeWarned, first.body.stands]).toEqual(['yes', true]);
    expect((await retract(noteId)).body.type).toBe('/problems/second-analyst');
    await expect(byStatement()).rejects.toThrow('taken back by two analysts');
    expect((await retract(noteId, second)).body.stands).toBe(false);
  });

  test('a lowering is invalidated by a later warning for the region, or by the retraction of its note', async () => {
    const { noteId } = (await noteOn('MX-CAM', 'favourable', '2026-01-20')).body;
    await agree(noteId);
    const lower = { region: 'MX-CAM', dimension: 'D1', effect: 'lower', level: 'high', source: 'field visit', from: '2026-02-01', noteId };
    const { overrideId } = (await post('region-overrides', lower)).body;
    expect((await post(`region-overrides/${String(overrideId)}/confirmation`, {}, second)).status).toBe(200);
    expect(await levelOf('?region=MX-CAM')).toBe('high');
    const waiting = `region-overrides/${String((await post('region-overrides', lower)).body.overrideId)}/confirmation`;
    const { body: warning } = await noteOn('MX-CAM', 'adverse', '2026-01-30');
    expect((await post(waiting, {}, second)).body.type).toBe('/problems/lowering-outdated');
    expect([await levelOf('?region=MX-CAM'), (await post('region-overrides', lower)).status]).toEqual(['extreme', 422]);
    expect(await idle('MX-CAM')).toEqual([true, true]);
    const shown = async () => (await listed('/api/countries/MX')).regionOverrides;
    expect(await shown()).toEqual([]);
    await retract(warning.noteId);
    await retract(warning.noteId, second);
    expect(await levelOf('?region=MX-CAM')).toBe('high');
    expect(await idle('MX-CAM')).toEqual([false, false]);
    expect(await shown()).toMatchObject([{ region: 'MX-CAM' }]);
    await retract(noteId);
    expect([await levelOf('?region=MX-CAM'), await idle('MX-CAM')]).toEqual(['extreme', [true, true]]);
  });

  const enterEvent = async (event: object) =>
    request(app.getHttpServer())
      .post('/api/country-events')
      .set(await as('ana.analyst'))
      .send({ country: 'MX', region: 'MX-OAX', flag: 'crisisEvent', value: 'yes', source: 'invented', from: TODAY, ...event });
  const listed = async (path: string) =>
    (
      await request(app.getHttpServer())
        .get(path)
        .set(await as('ana.analyst'))
    ).body;

  test.each([
    ['past', { country: 'CL', from: '2026-01-02', until: '2026-01-31' }],
    ['past', { country: 'CL', from: '2024-02-01', value: 'no' }],
    ['ahead', { country: 'CL', from: '2026-02-06' }],
    ['ahead', { country: 'CL', from: '2026-02-02', value: 'no' }],
    ['current', { country: 'AR', from: '2026-02-05' }],
    ['current', { country: 'UY', from: '2026-01-02', until: TODAY }],
  ])('the response to entering an event gives its timing as %s, matching the profile: %j', async (timing, input) => {
    expect((await enterEvent({ ...input, region: undefined })).body).toMatchObject({ timing, from: input.from });
    expect((await listed(`/api/countries/${input.country}`)).flagValues.crisisEvent).toBe(timing === 'current' ? 'yes' : 'unknown');
  });

  const reading = async (country: string, region: string | null, day = TODAY) => {
    const profiles = await app.get(Transactions).run(SYSTEM, (tx) => app.get(ProfileService).current(tx, [country]));
    return readProfile(profiles.get(country)!, rules, day, region);
  };
  const actOn = async (eventId: string, act: 'confirmation' | 'end', user: DemoUserName = second) =>
    request(app.getHttpServer())
      .post(`/api/country-events/${eventId}/${act}`)
      .set(await as(user))
      .send(act === 'end' ? { reason: 'The report was wrong.' } : {})
      .expect(200);

  test('an entry that a place was unaffected by a past crisis no longer counts once it is withdrawn', async () => {
    const input = { country: 'PY', region: undefined, from: '2026-01-02' };
    await enterEvent({ ...input, until: '2026-01-10' });
    const { eventId } = (await enterEvent({ ...input, flag: 'regionAffected', value: 'no' })).body;
    await actOn(eventId, 'confirmation');
    expect((await reading('PY', null)).crisisSince).toBeNull();
    await actOn(eventId, 'end');
    expect((await reading('PY', null)).crisisSince).toBe('2026-01-02');
  });

  test.each([
    ['after the crisis revives no assessment', 'EC', '2026-01-10', '2026-01-02'],
    ['while the crisis lasts is answered', 'SR', TODAY, null],
  ])('an unverified entry that is ended %s', async (_, country, last, since) => {
    const input = { country, region: undefined, from: '2026-01-02' };
    await enterEvent({ ...input, until: last });
    const { eventId } = (await enterEvent({ ...input, flag: 'regionAffected', value: 'unknown' })).body;
    await actOn((await enterEvent({ ...input, flag: 'regionAffected', value: 'no' })).body.eventId, 'confirmation');
    await actOn(eventId, 'end', 'ana.analyst');
    await actOn(eventId, 'end');
    expect((await reading(country, null, '2026-02-02')).crisisSince).toBe(since);
  });

  test('a crisis that reaches a place later, or reaches it again, invalidates assessments as of that day', async () => {
    const input = { country: 'GY', region: undefined, from: '2026-01-02' };
    await enterEvent(input);
    for (const from of ['2026-01-10', '2026-01-20']) {
      await enterEvent({ ...input, flag: 'regionAffected', from, until: addDays(from, 2) });
      expect((await reading('GY', null)).crisisSince).toBe(from);
    }
  });

  test('a senior officer’s note from the morning does not cover a second advisory entered that afternoon', async () => {
    const note = { kind: 'EV-34', outcome: 'favourable', basis: 'issued', issuerRole: 'senior-officer', safeguards: ['SG-13'] } as const;
    const evidence = [{ ...note, validFrom: TODAY, validUntil: null, writtenAt: `${TODAY}T09:00:00.000Z` }];
    const file = { facts: {}, evidence, persons: [], travelWindow: null };
    const afterOneAt = async (time: string) => {
      clock.set(`${TODAY}T${time}:00Z`);
      await enterEvent({ country: 'BZ', region: undefined, flag: 'nonReturnAdvisory' });
      clock.set(`${TODAY}T00:00:00Z`);
      return evidenceOf(file, await reading('BZ', null), rulebook, TODAY).state('EV-34', 'SG-13');
    };
    expect([await afterOneAt('08:00'), await afterOneAt('15:00')]).toEqual(['holds', 'missing']);
  });

  const postFor = async (region: string, path: string, body: object, user?: DemoUserName) =>
    (await post(path, body, user, region.slice(0, 2))).body;
  const countDeaths = (region: string, deaths: number, referenceEnd: string) =>
    postFor(region, 'indicators', {
      ...{ indicator: 'ucdp-deaths', value: String(deaths), publisher: 'UCDP GED', edition: 'GED 26.1' },
      ...{ referencePeriod: 'a year', referenceEnd, licence: 'CC BY 4.0', source: 'https://ucdp.uu.se' },
    });
  /** A figure that lowers a level waits until a second analyst applies it. */
  const applyAsSecond = async (importId: string) =>
    (
      await request(app.getHttpServer())
        .post(`/api/indicator-imports/${importId}/application`)
        .set(await as(second))
        .send({})
    ).body;
  const invented = { dated: TODAY, summary: 'Invented for this test.', source: 'invented' };
  /** Proposes a lowering, and returns a function that confirms it as the second analyst. */
  async function lowering(region: string, referenceEnd = '2025-12-31') {
    await countDeaths(region, 5000, referenceEnd);
    const { noteId } = await postFor(region, 'region-notes', { ...invented, region, outcome: 'favourable' });
    await postFor(region, `region-notes/${String(noteId)}/confirmation`, {}, second);
    const { overrideId } = await postFor(region, 'region-overrides', {
      ...override('lower', 'high', { region, from: TODAY, source: 'invented' }),
      noteId,
    });
    return () => postFor(region, `region-overrides/${String(overrideId)}/confirmation`, {}, second);
  }

  test.each([
    ['PH-LAS', 'PH-14', { type: '/problems/lowering-outdated' }],
    ['PH-07', 'PH-CEB', { type: '/problems/lowering-outdated' }],
    ['PH-ILN', 'PH-ILS', { stands: true }],
  ])('a lowering of %s can be confirmed after a warning for %s only if it would take effect', async (region, warned, answer) => {
    const confirm = await lowering(region);
    await postFor(region, 'region-notes', { ...invented, region: warned, outcome: 'adverse' });
    expect(await confirm()).toMatchObject(answer);
  });

  async function idle(region: string): Promise<boolean[]> {
    const items: { region: string; isIdle: boolean }[] = (await listed(`/api/countries/${region.slice(0, 2)}/region-overrides`)).items;
    return items.filter((one) => one.region === region).map(({ isIdle }) => isIdle);
  }

  test.each([
    ['does not hide a new war after better figures', 'GH-AA', [300, 5000], true],
    ['does not hide a war that grows', 'TG-M', [9000], true],
    ['outlasts figures of its level that are no worse', 'BJ-LI', [5000, 4000], false],
  ])('a lowering %s', async (_, region, counts, isInvalidated) => {
    const country = region.slice(0, 2);
    const [confirm, confirmLate] = [await lowering(region), await lowering(region)];
    await confirm();
    const before = await reading(country, region);
    clock.advance({ minutes: 1 });
    for (const [index, deaths] of counts.entries()) {
      const { waitingImportId } = await countDeaths(region, deaths, addDays('2026-01-01', index));
      if (waitingImportId) await applyAsSecond(waitingImportId);
    }
    const { dimensions, worseAt } = await reading(country, region);
    expect([dimensions['D1'], worseAt !== before.worseAt]).toEqual([isInvalidated ? 'extreme' : 'high', isInvalidated]);
    expect(await idle(region)).toEqual([isInvalidated, isInvalidated]);
    expect((await listed(`/api/country-events?country=${country}`)).awaitingSecond).toEqual(isInvalidated ? [] : [country]);
    expect(await confirmLate()).toMatchObject(isInvalidated ? { type: '/problems/lowering-outdated' } : { stands: true });
    const confirmAgain = await lowering(region);
    await confirmAgain();
    expect((await reading(country, region)).dimensions['D1']).toBe('high');
  });

  const retractNoteOn = async (region: string) => {
    const [{ noteId }] = (await listed(`/api/countries/${region.slice(0, 2)}/region-overrides`)).items;
    await postFor(region, `region-notes/${String(noteId)}/retraction`, { reason: 'It was meant for another region.' });
  };

  test.each<[string, string, (region: string) => unknown]>([
    ['has run out', 'LR-MO', () => clock.set('2026-03-02T00:00:00Z')],
    ['has lost its note', 'SL-W', retractNoteOn],
    ['was warned against', 'ZM-09', (region) => postFor(region, 'region-notes', { ...invented, region, outcome: 'adverse' })],
  ])('a lowering that %s is not listed as awaiting confirmation and cannot be confirmed', async (_, region, invalidate) => {
    const confirm = await lowering(region);
    const now = clock.now();
    const waits = async () => (await listed('/api/country-events')).awaitingSecond.includes(region.slice(0, 2));
    expect(await waits()).toBe(true);
    await invalidate(region);
    const found = [await idle(region), await waits(), (await confirm()).type];
    clock.set(now);
    expect(found).toEqual([[true], false, '/problems/lowering-outdated']);
  });

  test('the database rejects a confirmation without a confirming user', async () => {
    await lowering('TG-K');
    const agreeing = app
      .get(Transactions)
      .run(SYSTEM, (tx) => tx.query(`UPDATE region_override SET confirmed_at = now() WHERE region = 'TG-K'`));
    await expect(agreeing).rejects.toThrow('region_override_confirmed');
  });

  test('a lowering does not apply again after its figures went stale', async () => {
    const confirm = await lowering('SN-DK', '2024-02-10');
    expect(await confirm()).toMatchObject({ stands: true });
    const now = clock.now().toISOString();
    clock.set('2026-02-20T00:00:00Z');
    await countDeaths('SN-DK', 4000, '2025-12-31');
    clock.set(now);
    expect((await reading('SN', 'SN-DK', '2026-02-20')).dimensions['D1']).toBe('extreme');
  });

  test('a confirmation that waits for the lock while new figures are stored is checked against the new figures', async () => {
    const confirm = await lowering('GM-B');
    const { waitingImportId } = await countDeaths('GM-B', 300, '2026-01-01');
    const db = new pg.Pool({ connectionString: database.superUrl });
    const holder = await db.connect();
    await holder.query(`BEGIN; SELECT FROM country_profile WHERE country = 'GM' FOR UPDATE`);
    const counting = applyAsSecond(waitingImportId);
    await untilWaitingForLock(db);
    const confirming = confirm();
    await untilWaitingForLock(db, 2);
    await holder.query('COMMIT');
    holder.release();
    await db.end();
    expect([await counting, await confirming]).toMatchObject([{ changedCountries: ['GM'] }, { type: '/problems/lowering-outdated' }]);
  });

  test("rejects a favourable entry if a warning was added since the analyst's last read, but always accepts a warning", async () => {
    const note = { region: 'MX-OAX', dated: TODAY, summary: 'Invented for this test.', source: 'invented' };
    const reassure = async (warningsSeen: number) => [
      (await enterEvent({ flag: 'regionAffected', value: 'no', warningsSeen })).status,
      (await post('region-notes', { ...note, outcome: 'favourable', warningsSeen })).status,
    ];
    const stale = { warningsSeen: 0 };
    for (const warn of [() => post('region-notes', { ...note, ...stale, outcome: 'adverse' }), () => enterEvent(stale)]) {
      const { warningsEntered } = await listed('/api/countries/MX/region-notes');
      expect((await warn()).status).toBe(201);
      expect(await reassure(warningsEntered)).toEqual([412, 412]);
    }
    expect(await reassure((await listed('/api/country-events')).warningsEntered.MX)).toEqual([201, 201]);
  });

  test("a warning that is kept during a second analyst's retraction stays active, and the audit log names who kept it", async () => {
    const { noteId } = (await noteOn('MX-COL', 'adverse', TODAY)).body;
    await retract(noteId);
    const db = new pg.Pool({ connectionString: database.superUrl });
    const holder = await db.connect();
    await holder.query(`BEGIN; SELECT FROM region_note WHERE region = 'MX-COL' FOR UPDATE`);
    const keeping = post(`region-notes/${String(noteId)}/keeping`, {});
    await untilWaitingForLock(db);
    const ending = retract(noteId, second);
    await untilWaitingForLock(db, 2);
    await holder.query('COMMIT');
    holder.release();
    const answers = [(await keeping).status, (await ending).status];
    const { rows } = await db.query(`SELECT actor FROM audit_entry WHERE action = 'region-note.keep' AND subject = 'MX'`);
    await db.end();
    expect([answers, rows]).toEqual([[200, 412], [{ actor: expect.stringContaining('ana.analyst') }]]);
  });

  test('a crisis that waited for the profile lock is timestamped after the transaction that held the lock', async () => {
    const db = new pg.Pool({ connectionString: database.superUrl });
    const sparing = await db.connect();
    await sparing.query(`BEGIN; SELECT FROM country_profile WHERE country = 'MX' FOR UPDATE`);
    const entering = enterEvent({ source: 'waited' });
    await untilWaitingForLock(db);
    clock.advance({ minutes: 1 });
    const sparedAt = clock.now();
    await sparing.query('COMMIT');
    sparing.release();
    await entering;
    const { rows } = await db.query('SELECT source FROM flag_entry WHERE source = $1 AND recorded_at >= $2', ['waited', sparedAt]);
    await db.end();
    expect(rows).toHaveLength(1);
  });
});
