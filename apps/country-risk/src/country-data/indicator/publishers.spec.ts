import { randomUUID } from 'node:crypto';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { COUNTRIES } from '@safeguard/contracts';
import { Clock, loadConfig } from '@safeguard/platform';
import { AdjustableClock, testAuditKeyFile, testDatabase, testIssuer, testVhost, until } from '@safeguard/testing';
import type { TestDatabase, TestIssuer, TestVhost } from '@safeguard/testing';
import pg from 'pg';
import request from 'supertest';
import { serviceWithoutTimers } from '../../../../../libs/messaging/test/drain.js';
import { importInform2025 } from '../../../test/inform-2025.js';
import { damagesOf } from '../../../test/damages.js';
import { csvOf, SAMPLE_TABLES } from '../../../test/sample-files.js';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { countryRiskOptions } from '../../country-risk.service-options.js';
import { SCHEMA } from '../../database/index.js';
import { applyWaiting } from '../../../test/second-analyst.js';

const item = (event: number, country: string, level: string): string =>
  `<item><title>${level} alert</title><gdacs:iscurrent>true</gdacs:iscurrent><gdacs:fromdate>Sun, 25 Jan 2026 12:00:00 GMT</gdacs:fromdate><gdacs:eventtype>FL</gdacs:eventtype><gdacs:alertlevel>${level}</gdacs:alertlevel><gdacs:eventid>${String(event)}</gdacs:eventid><gdacs:iso3></gdacs:iso3><gdacs:country>${country}</gdacs:country></item>`;
const feed = (...items: string[]): string =>
  `<?xml version="1.0"?><rss xmlns:gdacs="http://www.gdacs.org"><channel><title>x</title>${items.join('')}</channel></rss>`;
const sampleOf = (source: string): string => {
  const sample = SAMPLE_TABLES.find((one) => one.source === source)!;
  return csvOf(sample.header, sample.rows);
};

describe('imports of publishers', () => {
  let database: TestDatabase;
  let vhost: TestVhost;
  let issuer: TestIssuer;
  let app: NestFastifyApplication;
  let db: pg.Client;
  const clock = new AdjustableClock('2026-02-01T00:00:00Z');

  beforeAll(async () => {
    [database, vhost, issuer] = await Promise.all([testDatabase('country-risk', SCHEMA), testVhost(), testIssuer()]);
    const config = loadConfig(CountryRiskConfig, {
      DATABASE_URL: database.url('country_risk_app'),
      AUDIT_KEY_FILE: testAuditKeyFile(),
      AMQP_URL: vhost.url,
      OIDC_ISSUERS: JSON.stringify(issuer.issuers),
      COUNTRY_RISK_SNAPSHOT: 'false',
    });
    app = await serviceWithoutTimers(countryRiskOptions(config), [[Clock, clock]]);
    await importInform2025(app);
    db = new pg.Client({ connectionString: database.superUrl });
    await db.connect();
  });
  afterAll(async () => {
    await app.close();
    await db.end();
    await Promise.all([issuer.close(), vhost.remove(), database.drop()]);
  });

  const analyst = async () => ({ authorization: `Bearer ${await issuer.token('ana.analyst')}` });
  const get = async (path: string) =>
    request(app.getHttpServer())
      .get(path)
      .set(await analyst());
  const send = async (query: string, body: string | Buffer, type = 'text/csv') =>
    request(app.getHttpServer())
      .post(`/api/indicator-imports?${query}`)
      .set({ ...(await analyst()), 'content-type': type })
      .send(body);
  const apply = async (importId: string) =>
    request(app.getHttpServer())
      .post(`/api/indicator-imports/${importId}/application`)
      .set({ ...(await analyst()), 'idempotency-key': randomUUID() });
  const crisisOf = async (country: string): Promise<string> =>
    (await get(`/api/countries/${country}`)).body.flagValues.crisisEvent as string;
  const isEndAsked = async (country: string): Promise<boolean> =>
    (await db.query('SELECT FROM flag_entry WHERE country = $1 AND end_asked_by IS NOT NULL', [country])).rows.length > 0;
  const state = async (): Promise<Record<string, string>> => {
    const { rows } = await db.query<Record<string, string>>(
      `SELECT (SELECT count(*) FROM indicator_value) AS "values", (SELECT count(*) FROM flag_entry) AS flags, (SELECT count(*) FROM indicator_import) AS imports,
        (SELECT sum(version) FROM country_profile) AS versions, (SELECT count(*) FROM audit_entry) AS acts, (SELECT count(*) FROM outbox) AS messages`,
    );
    return rows[0]!;
  };

  test('lists every source with its required inputs; the error for an unknown source or missing edition or day names it', async () => {
    const { body } = await get('/api/indicator-imports/sources');
    expect(body.items.map(({ source }: { source: string }) => source)).toEqual(
      expect.arrayContaining([...SAMPLE_TABLES.map(({ source }) => source), 'inform-risk', 'un-treaties', 'gdacs', 'travel-uk']),
    );
    expect(body.items.find(({ source }: { source: string }) => source === 'wgi')).toMatchObject({ needsEdition: true, needsAsOf: false });
    expect((await send('source=cia', 'a,b\n1,2')).body.errors[0]).toMatchObject({ pointer: '#/source' });
    expect((await send('source=us-tip', sampleOf('us-tip'))).body.errors[0]).toMatchObject({ pointer: 'edition' });
    expect((await send('source=travel-ca&edition=x', sampleOf('travel-ca'))).body.errors[0]).toMatchObject({ pointer: 'asOf' });
    expect((await send('source=travel-ca&edition=x&asOf=2026-02-02', sampleOf('travel-ca'))).body.errors[0]).toMatchObject({
      pointer: 'asOf',
    });
    expect((await send('source=gdacs&edition=x&asOf=2026-02-01', '{}', 'application/json')).status).toBe(415);
    expect((await send('', 'a')).status).toBe(422);
  });

  test('figures per inhabitant need the population, and the same file yields them once the population is stored', async () => {
    const figures = sampleOf('unhcr-figures');
    const before = await send('source=unhcr-figures&edition=2024', figures);
    expect(before.body.errors[0].detail).toMatch(/holds no value: no population on file for/);
    const hdr = await send('source=undp-hdr&edition=invented', sampleOf('undp-hdr'));
    expect(hdr.body).toMatchObject({ status: 'previewed', rowsRead: 170 });
    expect((await apply(hdr.body.importId)).status).toBe(200);
    const after = await send('source=unhcr-figures&edition=2024', figures);
    expect(after.body).toMatchObject({ values: 60, publisher: 'UNHCR', licence: 'CC BY 4.0', affectedReturns: 0, affectedCountries: [] });
    expect((await apply(after.body.importId)).status).toBe(200);
    expect((await send('source=unhcr-figures&edition=reprint', figures)).body).toMatchObject({ values: 60, changes: 0, differences: [] });
    const { body } = await get('/api/countries/AL');
    const [read] = body.dimensions[8].indicators;
    expect(read).toMatchObject({
      indicator: 'displaced-per-thousand',
      unit: 'persons per 1 000 inhabitants',
      direction: 'higher-is-worse',
      edition: '2024',
      referenceEnd: '2024-12-31',
      licence: 'CC BY 4.0',
      importId: after.body.importId,
      checksum: after.body.checksum,
      fresh: true,
    });
    expect(read.ageDays).toBe(398 - 1);
  });

  test('a feed begins an event, a later feed requests its end, an omission ends nothing, and each feed applies atomically', async () => {
    const asXml = async (xml: string) => send('source=gdacs&edition=feed&asOf=2026-02-01', xml, 'application/rss+xml');
    const first = await asXml(feed(item(1, 'Albania, Andorra', 'Red'), item(2, 'Chad', 'Orange')));
    expect(first.body).toMatchObject({ events: 3, values: 0 });
    expect(first.body.eventDifferences).toContainEqual(
      expect.objectContaining({ country: 'AL', flag: 'crisisEvent', from: null, to: 'yes' }),
    );
    expect(await crisisOf('AL')).not.toBe('yes');
    expect((await apply(first.body.importId)).body.changedCountries).toEqual(expect.arrayContaining(['AD', 'AL', 'TD']));
    expect([await crisisOf('AL'), await crisisOf('AD'), await crisisOf('TD')]).toEqual(['yes', 'yes', 'unknown']);
    clock.set('2026-02-03T00:00:00Z');
    const second = await asXml(feed(item(1, 'Albania', 'Orange'), item(2, 'Chad', 'Green')));
    expect(second.body.eventDifferences).toMatchObject([
      { country: 'AL', from: 'yes', to: 'unknown' },
      { country: 'TD', from: 'unknown', to: null },
    ]);
    expect((await apply(second.body.importId)).status).toBe(200);
    expect([await isEndAsked('AL'), await isEndAsked('AD'), await isEndAsked('TD')]).toEqual([true, false, true]);
    // The profile of an earlier day still shows what applied then.
    expect((await get('/api/countries/AL?asOf=2026-02-01')).body.flagEntries).toMatchObject([{ value: 'yes' }]);
    expect((await asXml(feed(item(1, 'Albania', 'Orange')))).body.eventDifferences).toEqual([]);
    clock.set('2026-02-01T00:00:00Z');
  });

  test.each([
    ['of the day before', '2026-01-31', 11, 'Benin', 'BJ'],
    ['of the same morning', '2026-02-01', 12, 'Togo', 'TG'],
  ])('a feed %s that is applied after a newer one ends no crisis', async (_, day, event, name, country) => {
    const fetched = async (on: string, level: string) =>
      (await send(`source=gdacs&edition=feed&asOf=${on}`, feed(item(event, name, level)), 'application/rss+xml')).body.importId as string;
    const [older, newer] = [await fetched(day, 'Green'), await fetched('2026-02-01', 'Red')];
    expect([(await apply(newer)).status, (await apply(older)).status]).toEqual([200, 200]);
    expect([await crisisOf(country), await isEndAsked(country)]).toEqual(['yes', false]);
  });

  test("an old copy of a feed that is declared as today's requests no end, but the next feed does", async () => {
    const asksForEnd = async (level: string, published: string): Promise<boolean> => {
      const xml = feed(item(13, 'Ghana', level).replace('<title>', `<pubDate>${published} GMT</pubDate><title>`));
      await apply((await send('source=gdacs&edition=feed&asOf=2026-02-01', xml, 'application/rss+xml')).body.importId);
      return isEndAsked('GH');
    };
    expect(await asksForEnd('Red', 'Sat, 31 Jan 2026 15:00:00')).toBe(false);
    expect(await asksForEnd('Green', 'Mon, 26 Jan 2026 18:00:00')).toBe(false);
    expect(await asksForEnd('Orange', 'Sat, 31 Jan 2026 09:00:00')).toBe(false);
    expect(await asksForEnd('Green', 'Sat, 31 Jan 2026 16:00:00')).toBe(true);
  });

  test('a feed that still reports an event as over requests its end again once the earlier request has expired', async () => {
    const awaitedAfter = async (day: string, level: string) => {
      clock.set(`${day}T12:00:00Z`);
      const xml = feed(item(15, 'Gabon', level).replace('<title>', '<pubDate>Sun, 01 Feb 2026 10:00:00 GMT</pubDate><title>'));
      const { body } = await send(`source=gdacs&edition=feed&asOf=${day}`, xml, 'application/rss+xml');
      await apply(body.importId);
      const { awaitingSecond } = (await get('/api/country-events?country=GA')).body;
      clock.set('2026-02-01T00:00:00Z');
      return [body.eventDifferences.length, awaitingSecond];
    };
    expect(await awaitedAfter('2026-02-01', 'Red')).toEqual([1, []]);
    expect(await awaitedAfter('2026-02-02', 'Green')).toEqual([1, ['GA']]);
    expect(await awaitedAfter('2026-02-04', 'Green')).toEqual([0, ['GA']]);
    expect(await awaitedAfter('2026-02-06', 'Green')).toEqual([1, ['GA']]);
  });

  test('a feed counts as a check of every country only if it is declared worldwide, names enough countries and is no old copy', async () => {
    const world = 'Chile, Peru, Fiji, Japan, India, Kenya, Italy, Spain, Mexico, Canada';
    const checkAfter = async (query: string, countries: string, published: string) => {
      const xml = feed(item(14, countries, 'Orange').replace('<title>', `<pubDate>${published} Feb 2026 10:00:00 GMT</pubDate><title>`));
      const { body } = await send(`source=gdacs&edition=feed&${query}`, xml, 'application/rss+xml');
      expect((await apply(body.importId)).status).toBe(200);
      const { rows } = await db.query(
        `SELECT max(reference_end)::text AS day FROM indicator_value WHERE country = 'AL' AND indicator = 'disasters-looked-up'`,
      );
      return [rows[0].day, body.isLook];
    };
    clock.set('2026-02-20T12:00:00Z');
    expect(await checkAfter('asOf=2026-02-10', world, 'Tue, 10')).toEqual([null, false]);
    expect(await checkAfter('asOf=2026-02-10&wholeWorld=true', 'Chile, Peru, Haiti', 'Tue, 10')).toEqual([null, false]);
    expect((await get('/api/country-events?country=HT')).body.items).toHaveLength(1);
    expect(await checkAfter('asOf=2026-02-10&wholeWorld=true', world, 'Tue, 10')).toEqual(['2026-02-10', true]);
    expect(await checkAfter('asOf=2026-02-20&wholeWorld=true', world, 'Mon, 09')).toEqual(['2026-02-10', false]);
    clock.set('2026-02-01T00:00:00Z');
  });

  test("deaths that a correction adds to a year count in every region, until that year's events locate them", async () => {
    const applied = async (query: string, table: string) => {
      const { body } = await send(query, table);
      const applied = await apply(body.importId);
      expect(applied.status).toBe(200);
      await applyWaiting(app, applied.body);
      return body.lowered as object[];
    };
    const events = (kachin: number) =>
      applied(
        'source=ucdp-events&edition=x',
        `id,year,country_id,adm_1,where_prec,best\n1,2025,775,Shan State,2,3\n2,2025,775,Kachin State,2,${String(kachin)}\n`,
      );
    const year = (deaths: number) =>
      applied('source=ucdp-country-years&edition=x', `country_id,year,type_of_violence,best_deaths\n775,2025,1,${String(deaths)}\n`);
    const shan = async () => (await get('/api/countries/MM?region=MM-17')).body.dimensions[0];
    await events(500);
    await year(510);
    expect((await shan()).level).toBe('low');
    await year(903);
    expect((await shan()).level).toBe('high');
    expect(JSON.stringify(await shan())).not.toContain('countryThen');
    expect(await events(900)).toContainEqual(expect.objectContaining({ region: 'MM-17', from: 'high', to: 'low' }));
    expect((await shan()).level).toBe('low');
    // The drop in the country's level already accounts for Kachin's drop, but not for Shan's larger drop.
    await year(90_000);
    const lowered = await events(600);
    expect(lowered).toContainEqual(expect.objectContaining({ region: null, from: 'extreme', to: 'high' }));
    expect(lowered).toContainEqual(expect.objectContaining({ region: 'MM-17', to: 'low' }));
    expect(lowered).not.toContainEqual(expect.objectContaining({ region: 'MM-11' }));
  });

  test.each([
    ['1.200', 'count'],
    ['5.000', 'count'],
    ['12.0', 'taken'],
  ])('%s persons in a table, in a sum and entered by hand: %s', async (value, expected) => {
    const origin = { publisher: 'x', edition: 'x', referencePeriod: '2025', referenceEnd: '2025-12-31', licence: 'x', source: 'invented' };
    const header = sampleOf('analyst-table').split('\n', 1).join();
    const answers = [
      await send('source=ucdp-country-years&edition=x', `country_id,year,type_of_violence,best_deaths\n339,2025,1,${value}\n`),
      await send('source=unhcr-figures&edition=x', `Year,Country of Origin ISO,Refugees,Asylum-seekers\n2025,ALB,7,${value}\n`),
      await send('source=analyst-table', `${header}\nAL,,ucdp-deaths,${value},${Object.values(origin).join()}\n`),
      await request(app.getHttpServer())
        .post('/api/countries/AL/indicators')
        .set({ ...(await analyst()), 'idempotency-key': randomUUID() })
        .send({ ...origin, indicator: 'ucdp-deaths', value }),
    ];
    expect(answers.map(({ ok, body }) => (ok ? 'taken' : (body.errors[0].rule as string)))).toEqual(Array(4).fill(expected));
  });

  test('rejects travel advice that is older than the applied advice for its country, whatever day is declared', async () => {
    const page = (name: string, updated: string, statuses: string[] = [], asOf = '2026-02-01') => {
      const file = JSON.stringify({ updated_at: updated, details: { country: { name }, alert_status: statuses } });
      return send(`source=travel-uk&edition=x&asOf=${asOf}`, Buffer.from(file), 'application/octet-stream');
    };
    const warning = (asOf: string) => page('Kenya', '2026-01-30T10:00:00Z', ['avoid_all_travel_to_whole_country'], asOf);
    const early = await page('Kenya', '2025-03-01T10:00:00Z');
    expect((await apply((await warning('2026-01-31')).body.importId)).status).toBe(200);
    expect((await apply(early.body.importId)).body.errors).toMatchObject([{ rule: 'older' }]);
    expect((await page('Kenya', '2026-01-30T10:30:00+01:00')).body.errors).toMatchObject([{ rule: 'older' }]);
    for (const { body } of [
      await warning('2026-02-01'),
      await page('Peru', '2025-03-01T10:00:00Z'),
      await page('Kenya', '2026-01-30T11:00:00Z'),
    ])
      expect((await apply(body.importId)).status).toBe(200);
  });

  test('a list of advice that lacks an applied change is rejected as an old copy, unless it contains a later change', async () => {
    const list = (kenya: string, peru: string) =>
      send('source=travel-ca&edition=x&asOf=2026-02-01', `destination,risk_level,last_updated\nKenya,3,${kenya}\nPeru,1,${peru}\n`);
    await apply((await list('2026-01-30', '2026-01-30')).body.importId);
    expect((await list('2026-01-29', '2026-01-30')).body.errors).toMatchObject([{ rule: 'older' }]);
    expect((await list('2026-01-29', '2026-01-31')).body.status).toBe('previewed');
  });

  test('a list of disasters counts as a check only if it names all countries of each disaster', async () => {
    const codes = ['wld', ...COUNTRIES.slice(0, 45).map(([, alpha3]) => alpha3.toLowerCase())];
    const name = 'Storm - Jan 2026';
    const json = (place: (iso3: string) => object) =>
      JSON.stringify({ data: codes.map((id) => ({ id, fields: { name, status: 'ongoing', ...place(id) } })) });
    const csv = (column: string) =>
      [`id,name,status,glide,${column},date-event`, ...codes.map((id) => `${id},${name},ongoing,,${id},`)].join('\n');
    for (const [file, isLook] of [
      [json((iso3) => ({ country: [{ iso3 }] })), true],
      [json((iso3) => ({ primary_country: { iso3 } })), false],
      [json((iso3) => ({ glide: `TC-2026-000001-${iso3.toUpperCase()}` })), false],
      [csv('country-iso3'), true],
      [csv('primary_country-iso3'), false],
    ] as const) {
      const { body } = await send(
        'source=reliefweb&edition=x&asOf=2026-02-01&wholeWorld=true',
        Buffer.from(file),
        'application/octet-stream',
      );
      expect(body).toMatchObject({ events: 45, isLook, lacksCountries: !isLook, unplaced: { names: [name] } });
    }
  });

  test('names the first hundred events that have no country, except green alerts', async () => {
    const xml = feed(item(1, '', 'Green'), item(2, '', 'Red'), item(3, '', 'Orange').repeat(100));
    const { body } = await send('source=gdacs&edition=x&asOf=2026-02-01', xml, 'application/rss+xml');
    expect(body.unplaced).toEqual({ count: 101, names: ['Red alert', ...Array<string>(99).fill('Orange alert')] });
  });

  test('accepts text truncated inside an emoji, and rejects a NUL with its row number, so no text fails in the database', async () => {
    const named = (name: string, status = 'ongoing') => {
      const data = [{ id: '1', fields: { name: `${name} - Jan 2026`, status, country: [{ iso3: 'mli' }] } }];
      return send('source=reliefweb&edition=x&asOf=2026-02-01', Buffer.from(JSON.stringify({ data })), 'application/octet-stream');
    };
    expect((await named(`${'x'.repeat(199)}🌊`)).body.eventDifferences).toMatchObject([{ text: 'x'.repeat(199) }]);
    expect((await named('Floods \ud83c')).body.eventDifferences).toMatchObject([{ text: 'Floods \ufffd - Jan 2026' }]);
    expect((await named('Floods\0')).body.errors).toMatchObject([{ pointer: 'data[0], fields.name', rule: 'text' }]);
    for (const status of [`${'x'.repeat(39)}🌊`, 'past\0'])
      expect((await named('Floods', status)).body.errors).toMatchObject([{ pointer: 'data[0], fields.status', rule: 'class' }]);
    const table = `${sampleOf('analyst-table').split('\n', 1).join()}\nML,,tip-tier,2,none,a\0,2025,2025-03-31,none,none\n`;
    expect((await send('source=analyst-table', table)).body.errors).toMatchObject([{ pointer: expect.stringContaining('row 2') }]);
    expect((await send('source=us-tip&edition=a%00', sampleOf('us-tip'))).body.errors).toMatchObject([{ pointer: 'edition' }]);
  });

  test('an entry with the value no is shown with its expiry date', async () => {
    const calm = { country: 'NE', flag: 'crisisEvent', value: 'no', source: 'invented', from: '2026-01-10' };
    await request(app.getHttpServer())
      .post('/api/country-events')
      .set({ ...(await analyst()), 'idempotency-key': randomUUID() })
      .send(calm)
      .expect(201);
    expect((await get('/api/countries/NE')).body.flagEntries).toMatchObject([{ until: '2026-03-10' }]);
    expect((await get('/api/country-events?country=NE')).body.items).toMatchObject([{ until: '2026-03-10' }]);
  });

  test('the same file gives the same import, but an unchanged file fetched later gives a new import with a newer date', async () => {
    const ask = async (day: string) =>
      send(`source=travel-au&edition=site&asOf=${day}`, sampleOf('travel-au').replaceAll('2026-09-20', '2026-01-10'));
    const [first, again, later] = [await ask('2026-01-20'), await ask('2026-01-20'), await ask('2026-01-30')];
    expect(again.body.importId).toBe(first.body.importId);
    expect(later.body.importId).not.toBe(first.body.importId);
    const list = await get('/api/indicator-imports?limit=1');
    expect(list.body.items).toMatchObject([{ importId: later.body.importId, status: 'previewed', source: 'travel-au' }]);
    const next = await get(`/api/indicator-imports?limit=1&cursor=${String(list.body.next)}`);
    expect(next.body.items).toMatchObject([{ importId: first.body.importId }]);
  });

  test('damaged files of every source change nothing, and their jobs give the reason', async () => {
    await until(async () => (await state())['messages'] === '0'); // Messages from earlier imports may still be in the outbox.
    const before = await state();
    for (const sample of SAMPLE_TABLES) {
      const given = new URLSearchParams({ source: sample.source, ...sample.given });
      if (given.has('asOf')) given.set('asOf', '2026-01-30');
      const damages = damagesOf(sample);
      for (const { title, bytes } of damages.filter((_, index) => index % Math.ceil(damages.length / 6) === 0)) {
        const body = bytes();
        const response = await send(given.toString(), body, 'application/octet-stream');
        expect([sample.source, title, response.status, response.body.type]).toEqual([
          sample.source,
          title,
          422,
          '/problems/import-refused',
        ]);
        const job = await get(`/api/jobs/country-risk/${String(response.body.jobId)}`);
        expect(job.body).toMatchObject({ state: 'refused', source: sample.source, errors: response.body.errors, importId: null });
      }
    }
    expect(await state()).toEqual(before);
    const jobs = await get('/api/jobs/country-risk?limit=5');
    expect(jobs.body.items).toHaveLength(5);
    expect((await get('/api/jobs/country-risk?cursor=nonsense')).body.type).toBe('/problems/bad-cursor');
    expect((await get(`/api/jobs/country-risk/${randomUUID()}`)).status).toBe(404);
  });
});
