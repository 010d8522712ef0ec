import { importInform2025 } from '../../../test/inform-2025.js';
import { onRecord, RunningService } from '../../../test/running-service.js';
import { SecondAnalystAlerts } from './second-analyst-alerts.service.js';

const TABLE = 'country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source\n';
const feed = (country: string, level: string): string =>
  `<?xml version="1.0"?><rss xmlns:gdacs="http://www.gdacs.org"><channel><item><title>${level} alert</title><gdacs:iscurrent>true</gdacs:iscurrent><gdacs:fromdate>Thu, 19 Nov 2026 12:00:00 GMT</gdacs:fromdate><gdacs:eventtype>EQ</gdacs:eventtype><gdacs:alertlevel>${level}</gdacs:alertlevel><gdacs:eventid>7</gdacs:eventid><gdacs:country>${country}</gdacs:country></item></channel></rss>`;

describe('imports and the returns that they affect', () => {
  let service: RunningService;
  beforeAll(async () => {
    service = await RunningService.start();
    await importInform2025(service.app);
  });
  afterAll(() => service.stop());

  const apply = (importId: string) => service.enter(`/api/indicator-imports/${importId}/application`, {});

  test('an import previews its affected returns by country, rounded to fives, and applying it re-reviews only those', async () => {
    const [georgia, albania] = [onRecord(), onRecord({ destinationCountry: 'AL', destinationRegion: 'AL-11' })];
    await service.submit([georgia, albania]);
    const row = 'GE,,ucdp-deaths,5000,invented,invented,2025,2025-12-31,none: invented,invented\n';
    const file = await service.sendFile('source=analyst-table', TABLE + row, 'text/csv');
    expect(file.body).toMatchObject({ affectedReturns: 5, affectedCountries: [{ country: 'GE', returns: 5 }] });
    expect(JSON.stringify(file.body)).not.toContain(georgia.caseRef);
    expect((await apply(String(file.body.importId))).body).toMatchObject({ changedCountries: ['GE'] });
    const worse = await service.reviewOf(georgia.caseRef, ({ version }) => version > 1);
    expect(worse.destinationLevel).toBe('extreme');

    // A file truncated after the first kind of violence still passes validation.
    const deaths = (...rows: string[]) =>
      service.sendFile(
        'source=ucdp-country-years&edition=x',
        ['country_id,year,type_of_violence,best_deaths', ...rows].join('\n'),
        'text/csv',
      );
    expect(file.body.lowered).toEqual([]);
    expect((await deaths('372,2025,1,120')).body.lowered).toEqual([
      { country: 'GE', region: null, dimension: 'D1', from: 'extreme', to: 'high' },
    ]);
    expect((await deaths('372,2025,1,120', '372,2025,3,4880')).body.lowered).toEqual([]);
    expect((await deaths('372,2024,1,120')).body.lowered).toEqual([]);

    // A frozen copy does not show what has happened since.
    const old = { data: [{ id: '1', fields: { name: 'Chad: Floods - Aug 2015', status: 'past', country: [{ iso3: 'tcd' }] } }] };
    const frozen = [
      await service.sendFile('source=gdacs&edition=feed&asOf=2026-11-20', feed('Chad', 'Green').replaceAll('2026', '2019'), 'text/xml'),
      await service.sendFile('source=reliefweb&edition=feed&asOf=2026-11-20', Buffer.from(JSON.stringify(old)), 'application/octet-stream'),
    ];
    expect(frozen.map(({ body }) => body as unknown)).toMatchObject(Array(2).fill({ status: 422, errors: [{ rule: 'alive' }] }));

    const crisis = await service.sendFile(
      'source=gdacs&edition=feed&asOf=2026-11-20&wholeWorld=true',
      feed('Albania, Chile, Peru, Fiji, Japan, India, Kenya, Italy, Spain, Mexico', 'Red'),
      'application/rss+xml',
    );
    expect(crisis.body).toMatchObject({ affectedReturns: 5, affectedCountries: [{ country: 'AL', returns: 5 }] });
    // A worldwide feed is a check of every country. Countries that it does not mention now have the flag no.
    const { changedCountries } = (await apply(String(crisis.body.importId))).body as { changedCountries: string[] };
    expect(changedCountries).toEqual(expect.arrayContaining(['AL', 'GE', 'FR']));
    const [france] = await service.rows<{ snapshot: string }>(
      `SELECT snapshot FROM profile_version WHERE country = 'FR' ORDER BY version DESC LIMIT 1`,
    );
    expect(france?.snapshot).toMatch(/"indicator":"disasters-looked-up"[^}]*"referenceEnd":"2026-11-20"/);
    expect(france?.snapshot).not.toMatch(/(conflicts|advisories)-looked-up/);
    const stopped = await service.reviewOf(albania.caseRef, ({ version }) => version > 1);
    expect(stopped.safeguards.find(({ code }) => code === 'SG-11')).toMatchObject({ status: 'open' });
    await service.drain();
    expect(await service.rows('SELECT review_version AS v FROM reviewed_return ORDER BY country')).toEqual([{ v: 2 }, { v: 2 }]);
  });

  test.each([
    ['indicator', '"abolished"'],
    ['value', '"Tier 4"'],
  ])('a preview whose %s the rulebook in force does not know is not applied', async (field, unknownValue) => {
    const row = `FJ,,tip-tier,3,invented,${field},2025,2025-12-31,none: invented,invented\n`;
    const { importId } = (await service.sendFile('source=analyst-table', TABLE + row, 'text/csv')).body;
    await service.rows('UPDATE indicator_import SET parsed = jsonb_set(parsed::jsonb, $2, $3) WHERE import_id = $1', [
      importId,
      ['values', '0', field],
      unknownValue,
    ]);
    expect((await apply(String(importId))).body).toMatchObject({ type: '/problems/import-outdated' });
  });

  const imported = async (edition: string, xml: string): Promise<unknown> => {
    const { body } = await service.sendFile(`source=gdacs&edition=${edition}&asOf=2026-11-20`, xml, 'text/xml');
    expect((await apply(String(body.importId))).status).toBe(200);
    return body.eventDifferences;
  };
  const over = (country: string, level: string): string => feed(country, level).replace('>true<', '>false<');

  test('a Red alert that is already over on import invalidates earlier assessments once, but not later assessments', async () => {
    const assessed = (validFrom: string) =>
      onRecord({
        ...{ destinationCountry: 'AM', destinationRegion: 'AM-ER' },
        evidence: onRecord().evidence.map((record) => (record.kind === 'EV-01' ? { ...record, validFrom } : record)),
      });
    const [before, after] = [assessed('2026-11-18'), assessed('2026-11-20')];
    const [first] = await service.submit([before]);
    expect(await imported('orange', over('Armenia', 'Orange'))).toEqual([]);
    await imported('first', over('Armenia', 'Red'));
    await service.drain();
    expect((await service.ask(first!)).stands).toBe(false);
    const reviews = [first!, await service.reviewOf(before.caseRef, ({ version }) => version > 1), ...(await service.submit([after]))];
    const open = reviews.map(({ safeguards }) => safeguards.filter(({ status }) => status === 'open').map(({ code }) => code));
    expect(open).toEqual([[], expect.arrayContaining(['SG-01']), []]);
    expect(open[1]).not.toContain('SG-11');
    expect(await imported('again', over('Armenia', 'Red'))).toEqual([]);
    const entries = `SELECT dedupe_key AS alert FROM flag_entry LEFT JOIN event_alert USING (flag_entry_id) WHERE country = 'AM'`;
    expect(await service.rows(entries)).toEqual([{ alert: null }]);
  });

  test('a past Red alert is recorded after an Orange alert but not after a Red alert, and is active if it began today', async () => {
    await imported('running', feed('Chad', 'Orange'));
    await imported('running', feed('Togo', 'Red'));
    expect(await imported('past', over('Chad, Togo', 'Red'))).toMatchObject([
      { country: 'TD', from: 'unknown', to: null, since: '2026-11-19' },
      { country: 'TG', from: 'yes', to: null, since: null },
    ]);
    expect(await imported('again', over('Chad, Togo', 'Red'))).toEqual([]);
    expect(await imported('today', over('Benin', 'Red').replace('Thu, 19 Nov 2026 12', 'Fri, 20 Nov 2026 02'))).toMatchObject([
      { to: 'yes' },
    ]);
  });

  const crisisOf = async (country: string): Promise<unknown> =>
    (await service.asMonitor('get', `/api/countries/${country}`)).body.flagValues.crisisEvent;
  const eventsOf = async (country: string) =>
    (await service.asMonitor('get', `/api/country-events?country=${country}`)).body.items as { eventId: string; value: string }[];
  // Dates the feed after every feed above, because an older feed could not downgrade anything.
  const newest = (xml: string): string => xml.replace('<title>', '<pubDate>Fri, 20 Nov 2026 08:00:00 GMT</pubDate><title>');
  const reason = 'So says the publisher’s site.';

  test.each([
    ['Red to Green', 'ML', feed('Mali', 'Red'), feed('Mali', 'Green'), []],
    ['Red to Orange', 'NE', feed('Niger', 'Red'), feed('Niger', 'Orange'), ['unknown']],
    ['Red to over', 'GH', feed('Ghana', 'Red'), over('Ghana', 'Red'), []],
    ['Orange to Green', 'GA', feed('Gabon', 'Orange'), feed('Gabon', 'Green'), []],
    ['Orange to a Red that is over', 'CU', feed('Cuba', 'Orange'), over('Cuba', 'Red'), []],
  ])('a feed that goes from %s downgrades nothing until a second analyst ends the event', async (_, country, first, eased, left) => {
    await imported('first', newest(first));
    const { eventId, value } = (await eventsOf(country))[0]!;
    await imported('eased', newest(eased));
    expect(await imported('again', newest(eased))).toEqual([]);
    expect(await eventsOf(country)).toContainEqual(expect.objectContaining({ eventId }));
    expect(await crisisOf(country)).toBe(value);
    expect((await service.enter(`/api/country-events/${eventId}/end`, { reason })).body.type).toBe('/problems/second-analyst');
    await service.endEvent(eventId, reason, ['anton.analyst']);
    expect((await eventsOf(country)).map((event) => event.value)).toEqual(left);
  });

  test('a crisis reported again survives an earlier end request, and the database stops a feed from ending it', async () => {
    await imported('first', newest(feed('Nepal', 'Red')));
    const { eventId } = (await eventsOf('NP'))[0]!;
    await imported('eased', newest(feed('Nepal', 'Green')));
    await imported('again', newest(feed('Nepal', 'Red')));
    await service.endEvent(eventId, reason, ['anton.analyst']);
    expect(await crisisOf('NP')).toBe('yes');
    await expect(
      service.rows(`UPDATE flag_entry SET ended_at = recorded_at + '1 day', ended_by = 'one', end_reason = 'Green', end_reported = true
        WHERE country = 'NP' AND ended_at IS NULL`),
    ).rejects.toMatchObject({ constraint: 'flag_entry_outlasts_its_feed' });
  });

  test('a Red alert replaces an Orange alert at once and starts today, because earlier assessments did not consider it', async () => {
    await imported('first', newest(feed('Haiti', 'Orange')));
    await imported('raised', newest(feed('Haiti', 'Red').replace('Thu, 19 Nov', 'Thu, 01 Jan')));
    expect(await eventsOf('HT')).toMatchObject([{ value: 'yes', from: '2026-11-20' }]);
    const sure = await service.rows(`SELECT from_day::text AS day FROM flag_entry WHERE country = 'HT' AND value = 'yes' ORDER BY 1`);
    expect(sure).toEqual([{ day: '2026-11-19' }, { day: '2026-11-20' }]); // A region may have been affected on the first day only.
  });

  test.each([
    ['Guyana', 'Thu, 12 Nov 2026 12', { to: null, since: '2026-11-19' }],
    ['Belize', 'Thu, 19 Nov 2026 12', { to: null, since: '2026-11-19' }],
    ['Panama', 'Fri, 20 Nov 2026 02', { to: 'yes', since: '2026-11-20' }],
  ])('a Red that is over counts from its last possible day: %s, Orange since %s', async (country, began, entered) => {
    await imported('first', newest(feed(country, 'Orange').replace('Thu, 19 Nov 2026 12', began)));
    const forged = newest(over(country, 'Red').replace('Thu, 19 Nov', 'Thu, 01 Oct'));
    expect([await imported('forged', forged), await imported('again', forged)]).toMatchObject([[entered], []]);
  });

  const datedBack = (xml: string): string => xml.replace('Thu, 19 Nov', 'Thu, 01 Oct');

  test.each([
    ['Red', 'VU', feed('Vanuatu', 'Red'), 'yes'],
    ['Orange', 'TO', feed('Tonga', 'Orange'), 'unknown'],
  ])('a genuine feed enters the real first day of a backdated active %s once, and ends nothing', async (_, country, xml, value) => {
    await imported('forged', newest(datedBack(xml)));
    await imported('true', newest(xml));
    expect([await imported('again', newest(xml)), await imported('again', newest(datedBack(xml)))]).toEqual([[], []]);
    expect(await eventsOf(country)).toMatchObject([
      { value, from: '2026-10-01', endAskedReason: expect.any(String) },
      { value, from: '2026-11-19', endAskedReason: null },
    ]);
  });

  test('a genuine feed invalidates an assessment that a backdated crisis had missed, even after the crisis is over', async () => {
    const xml = newest(over('Moldova', 'Red'));
    await imported('forged', datedBack(xml));
    const evidence = onRecord().evidence.map((record) => (record.kind === 'EV-01' ? { ...record, validFrom: '2026-11-10' } : record));
    const [first] = await service.submit([onRecord({ destinationCountry: 'MD', destinationRegion: 'MD-CU', evidence })]);
    expect([await imported('true', xml), await imported('again', xml)]).toMatchObject([[{ to: null, since: '2026-11-19' }], []]);
    const reviews = [first!, await service.reviewOf(first!.caseRef, ({ version }) => version > 1)];
    expect(reviews.map(({ safeguards }) => safeguards.find(({ code }) => code === 'SG-01')?.status)).toEqual(['satisfied', 'open']);
  });

  test('a disaster that ReliefWeb first reports as past invalidates earlier assessments, but years-old archive entries do not', async () => {
    const evidence = onRecord().evidence.map((record) => (record.kind === 'EV-01' ? { ...record, validFrom: '2026-11-10' } : record));
    const [first] = await service.submit([onRecord({ evidence })]);
    const list = `id,name,status,glide,country-iso3,date-event
1,Floods - Nov 2026,past,,geo,2026-11-12
2,Storm - Oct 2026,alert-archive,,lao,
3,Floods - Aug 2015,past,,geo,2015-08-01
4,Drought 2015-2017,past,,geo,
`;
    const { body } = await service.sendFile('source=reliefweb&edition=x&asOf=2026-11-20', list, 'text/csv');
    expect(body.eventDifferences).toMatchObject([
      { key: '1', to: null, since: '2026-11-12' },
      { key: '2', to: null, since: '2026-10-31' },
    ]);
    await apply(String(body.importId));
    const reviews = [first!, await service.reviewOf(first!.caseRef, ({ version }) => version > 1)];
    expect(reviews.map(({ safeguards }) => safeguards.find(({ code }) => code === 'SG-01')?.status)).toEqual(['satisfied', 'open']);
  });

  test('a past disaster of this month without a date is entered once, and its end is requested the next day', async () => {
    const list = 'id,name,status,glide,country-iso3,date-event\n5,Floods - Nov 2026,past,,khm,\n';
    const differences = [];
    for (const day of ['2026-11-20', '2026-11-21', '2026-11-22']) {
      const { body } = await service.sendFile(`source=reliefweb&edition=${day}&asOf=${day}`, list, 'text/csv');
      await apply(String(body.importId));
      differences.push(body.eventDifferences);
      service.clock.advance({ days: 1 });
    }
    expect(differences).toMatchObject([[{ to: 'yes', since: '2026-11-20' }], [{ from: 'yes', to: null, since: null }], []]);
  });

  test('a reported month corrects an event’s first day only if that day is earlier; the fetch date never corrects it', async () => {
    const entered = async (asOf: string, began: string) => {
      service.clock.set(`${asOf}T09:00:00Z`);
      const list = `id,name,status,glide,country-iso3,date-event\n6,Storm - Nov 2026,ongoing,,wsm,${began}\n7,Drought,ongoing,,wsm,\n`;
      const { body } = await service.sendFile(`source=reliefweb&edition=x&asOf=${asOf}`, list, 'text/csv');
      await apply(String(body.importId));
      return body.eventDifferences as unknown[];
    };
    expect(await entered('2026-11-24', '2026-10-01')).toHaveLength(2);
    expect(await entered('2026-11-25', '')).toMatchObject([{ key: '6', since: '2026-11-25' }]);
    expect(await entered('2026-12-01', '')).toEqual([]);
  });

  test.each([
    ['ucdp-deaths', '0', '120', '5000'],
    ['wgi-rule-of-law', '90', '40', '5.5'],
    ['tip-tier', '1', '2', '3'],
  ])(
    'a manually entered figure replaces a worse one of its period only if the request names it: %s',
    async (indicator, good, bad, worst) => {
      const origin = { publisher: 'p', edition: 'e', referencePeriod: 'r', referenceEnd: '2026-10-01', licence: 'l', source: 'invented' };
      const enter = async (value: string, more = {}) =>
        (await service.enter('/api/countries/CR/indicators', { ...origin, indicator, value, ...more })).status;
      expect([await enter(bad), await enter(worst), await enter(good)]).toEqual([201, 201, 412]);
      expect([await enter(good, { valueSeen: bad }), await enter(bad, { valueSeen: worst })]).toEqual([412, 201]);
      expect(await enter(good, { referenceEnd: '2026-10-02' })).toBe(201);
    },
  );

  test('entering the same rate again cannot undo a corrected count unless the request names the current value', async () => {
    const origin = { publisher: 'p', edition: 'e', referencePeriod: 'r', referenceEnd: '2026-10-01', licence: 'l', source: 'invented' };
    const enter = async (figure: object) => (await service.enter('/api/countries/PA/indicators', { ...origin, ...figure })).status;
    const rate = { indicator: 'ucdp-deaths-per-million', value: '8' };
    await enter(rate);
    await enter({ indicator: 'ucdp-deaths', value: '5000' });
    expect([await enter(rate), await enter({ ...rate, valueSeen: '8' })]).toEqual([412, 201]);
  });

  test('a file may lower only the levels that its preview showed; a preview that lowers no level never goes out of date', async () => {
    const preview = async (deaths: number) =>
      (
        await service.sendFile(
          'source=analyst-table',
          `${TABLE}UY,,ucdp-deaths,${String(deaths)},invented,invented,2025,2025-12-31,none: invented,invented`,
          'text/csv',
        )
      ).body;
    const applyAsRead = ({ importId, loweredDigest }: { importId: string; loweredDigest: string }) =>
      service.enter(`/api/indicator-imports/${importId}/application`, { loweredSeen: loweredDigest });
    const calm = await preview(0);
    await apply((await preview(5000)).importId);
    expect((await applyAsRead(calm)).body.type).toBe('/problems/import-outdated');
    const [again, worse] = [await preview(0), await preview(120)];
    expect([again.lowered, worse.lowered]).toMatchObject([[{ from: 'extreme' }], [{ from: 'extreme' }]]);
    expect([(await applyAsRead(again)).status, (await applyAsRead(worse)).status]).toEqual([200, 200]);
  });

  describe('a figure that lowers a level', () => {
    const origin = { publisher: 'p', edition: 'e', referencePeriod: 'r', licence: 'l', source: 'invented' };
    const enter = async (country: string, value: string, referenceEnd: string) =>
      (await service.enter(`/api/countries/${country}/indicators`, { ...origin, indicator: 'tip-tier', value, referenceEnd })).body;
    const storedTiers = async (country: string) => {
      const sql = `SELECT FROM indicator_value WHERE country = '${country}' AND indicator = 'tip-tier'`;
      return (await service.rows(sql)).length;
    };
    const alerts = async () => {
      await service.app.get(SecondAnalystAlerts).update();
      return (await service.rows<{ subject: string }>('SELECT subject FROM second_analyst_alert')).map(({ subject }) => subject);
    };

    test('waits for a second analyst, who is alerted, even if it has a later date', async () => {
      await enter('FJ', '3', '2026-09-01');
      const stored = await storedTiers('FJ');
      const { changed, waitingImportId } = await enter('FJ', '1', '2026-10-01');
      expect([changed, await storedTiers('FJ')]).toEqual([false, stored]);
      expect(await alerts()).toContain(`import:${waitingImportId}`);
      expect((await apply(waitingImportId)).body.type).toBe('/problems/second-analyst');
      expect((await service.applyAsSecondAnalyst(waitingImportId)).body).toMatchObject({ changedCountries: ['FJ'], waitingImportId: null });
      expect(await alerts()).not.toContain(`import:${waitingImportId}`);
    });

    test('is held back when imported from a file, while the file’s worse figures apply at once', async () => {
      await enter('TO', '3', '2026-09-01');
      const rows = ['TO,,tip-tier,1', 'WS,,tip-tier,3'].map((row) => `${row},invented,invented,2026,2026-10-01,none: invented,invented`);
      const { importId } = (await service.sendFile('source=analyst-table', TABLE + rows.join('\n'), 'text/csv')).body;
      const { changedCountries, waitingImportId } = (await apply(importId)).body;
      expect(changedCountries).toEqual(['WS']);
      const waiting = (await service.read('anton.analyst', `/api/indicator-imports/${waitingImportId}`)).body;
      expect(waiting).toMatchObject({ awaitsSecondAnalyst: true, values: 1, lowered: [{ country: 'TO' }] });
    });

    test.each([
      ['was rejected', 'KI', (id: string) => service.enter(`/api/indicator-imports/${id}/rejection`, {}, 'anton.analyst')],
      [
        'has lapsed',
        'NR',
        (id: string) =>
          service.rows(`UPDATE indicator_import SET requested_at = requested_at - interval '72 hours' WHERE import_id = '${id}'`),
      ],
    ])('needs two analysts again once its request %s', async (_, country, end) => {
      await enter(country, '3', '2026-09-01');
      const { waitingImportId } = await enter(country, '1', '2026-10-01');
      await end(waitingImportId);
      expect((await service.applyAsSecondAnalyst(waitingImportId)).body).toMatchObject({ changedCountries: [], waitingImportId });
    });
  });
});
