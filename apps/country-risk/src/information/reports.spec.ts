import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CitationAnswer, CitationQuestion, COUNTRY_TOPICS, CountryReportOutdated, messageOf } from '@safeguard/contracts';
import { RabbitMqClient } from '@safeguard/messaging';
import { publishersFile } from '@safeguard/testing';
import { docxOf, pdfOf } from '../../test/report-files.js';
import { onRecord, RunningService } from '../../test/running-service.js';

let service: RunningService;
let announced: CountryReportOutdated[];
beforeAll(async () => {
  service = await RunningService.start();
  announced = await service.collect(CountryReportOutdated.type);
});
afterAll(() => service.stop());

function upload(country: string, file: string | Buffer, more: Record<string, string> = {}) {
  const query = new URLSearchParams({ country, publisher: 'Harbour Trust', title: 'Trafficking', publishedOn: '2026-03-01', ...more });
  return service.upload(`/api/country-reports?${query.toString()}`, file, 'application/octet-stream');
}
const search = (country: string, asked: object) => service.enter(`/api/countries/${country}/passages/search`, asked, 'mona.monitor');
const found = async (country: string, asked: object): Promise<string[]> =>
  (await search(country, asked)).body.items.map(({ text }: { text: string }) => text);
const cite = (kind: 'passage' | 'entry', id: string) =>
  service.app.get(RabbitMqClient).ask(messageOf(CitationQuestion, { kind, id }), CitationAnswer, { timeoutMs: 5_000 });
const actionsOn = async (subject: string) =>
  (await service.rows("SELECT action FROM audit_entry WHERE subject = $1 AND action LIKE 'country-report.%'", [subject]))
    .map(({ action }) => action)
    .sort();

describe('search', () => {
  const TEXTS = {
    oath: 'Victims swear a juju oath before they leave.',
    shelter: 'The agency runs ten shelters for victims in Lào Cai.',
    house: 'The house of a victim is rarely safe.',
    police: 'Some police officers took bribes from traffickers of forced labor.',
    heading: 'It is possible for victims who have savings.',
  };
  let reportId: string;
  beforeAll(async () => {
    const { heading, ...others } = TEXTS;
    const paragraphs = Object.values(others).map((text, index) => `<p>1.1.${String(index + 1)} ${text}</p>`);
    ({ reportId } = (await upload('KH', `<h2>Situation</h2>${paragraphs.join('')}<h2>Relocation</h2><p>${heading}</p>`)).body);
  });

  test.each<[string, object, keyof typeof TEXTS]>([
    ['a whole question, by its rarest word', { q: 'Did the victim take an oath when she was young?' }, 'oath'],
    ['a synonym', { q: 'voodoo' }, 'oath'],
    ['a phrase’s synonym before the phrase’s own words', { q: 'Is there a safe house?' }, 'shelter'],
    ['words without their accents', { q: 'lao cai' }, 'shelter'],
    ['British spelling', { q: 'labour' }, 'police'],
    ['a heading', { q: 'Could she move elsewhere?' }, 'heading'],
    ['a topic', { topic: 'protection' }, 'police'],
    ['a question within a topic', { q: 'victims', topic: 'shelters' }, 'shelter'],
  ])('finds %s', async (_name, asked, expected) => {
    expect((await found('KH', asked))[0]).toBe(TEXTS[expected]);
  });

  test('a result names its source, and opens with its neighbours', async () => {
    const [item] = (await search('KH', { q: 'shelter' })).body.items;
    expect(item).toMatchObject({ paragraph: '1.1.2', page: null, heading: 'Situation', report: { reportId, publisher: 'Harbour Trust' } });
    const { body } = await service.read('olga.officer', `/api/country-reports/passages/${item.passageId}`);
    expect(body).toMatchObject({ ...item, before: [{ text: TEXTS.oath }], after: [{ text: TEXTS.house }, { text: TEXTS.police }] });
  });

  test.each([
    ['NG', 'Is it safe for a gay woman?', ['gay']],
    ['NG', 'Can she get HIV treatment in a shelter?', expect.arrayContaining(['HIV'])],
    ['NG', 'Can she be found again in another city?', expect.not.arrayContaining(['city'])],
    ['KH', 'Is there voodoo in Huế?', ['Huế']],
    ['KH', 'Could she move elsewhere?', []],
  ])('names the words that no result mentions: %s, %s', async (country, q, unmatched) => {
    expect((await search(country, { q })).body.unmatched).toEqual(unmatched);
  });

  test('other countries, stop words and operators find nothing, and a search needs a question or a known topic', async () => {
    expect(await found('LA', { q: 'shelter' })).toEqual([]);
    for (const q of ['is it the', "' & | !( :* \\", 'constructor __proto__']) expect(await found('KH', { q })).toEqual([]);
    for (const topic of COUNTRY_TOPICS) expect((await search('KH', { topic })).status).toBe(200);
    for (const asked of [{}, { q: ' ' }, { topic: 'weather' }, { q: 'x'.repeat(501) }])
      expect((await search('KH', asked)).status).toBe(422);
  });

  test('the newer of two equal passages comes first, and a report’s language stems its words', async () => {
    const french = { language: 'fr' };
    const older = await upload('SN', '<p>Les victimes sont hébergées à Dakar.</p>', { ...french, publishedOn: '2019-01-01' });
    const newer = await upload('SN', '<p>Les victimes sont hébergées à Thiès.</p>', french);
    const { items, unmatched } = (await search('SN', { q: 'Où va une victime ?' })).body;
    expect(unmatched).toEqual(['va']);
    expect(items).toMatchObject([{ report: newer.body }, { report: older.body }]);
  });

  test('a question finds the brief’s entries, which intake can cite', async () => {
    const [entry] = (await search('NG', { q: 'Can she be found again in another city?' })).body.entries;
    expect(entry.topic).toBe('relocation');
    expect(await cite('entry', entry.entryId)).toMatchObject({ outcome: 'citable', quotation: entry.text, countries: ['NG'] });
  });

  const folder = publishersFile('country-reports');
  // The publishers' files lie outside the repository.
  if (folder !== undefined)
    test('18 of 24 questions on real reports are answered among the first five', async () => {
      const { documents } = JSON.parse(readFileSync(join(folder, 'questions.json'), 'utf8'));
      const countryOf = (file: string): string => (file.includes('nigeria') ? 'NG' : 'VN');
      for (const { file } of documents) expect((await upload(countryOf(file), readFileSync(join(folder, file)))).status).toBe(201);
      let answered = 0;
      for (const { file, questions } of documents)
        for (const { question, phrase } of questions)
          answered += Number((await found(countryOf(file), { q: question, limit: 5 })).some((text) => text.includes(phrase)));
      expect(answered).toBeGreaterThanOrEqual(18);
    });
});

test('a report that names another country instead of its own needs a confirmation', async () => {
  const file = `<p>${'Nigeria runs shelters. '.repeat(5)}</p>`;
  expect((await upload('NE', file)).body.errors).toMatchObject([{ pointer: '?countryConfirmed', rule: 'country-not-named' }]);
  expect(await found('NE', { q: 'shelters' })).toEqual([]);
  expect((await upload('NE', file, { countryConfirmed: 'true' })).status).toBe(201);
  expect((await upload('TD', `${file}<p>Le Tchad aussi.</p>`, { language: 'fr' })).status).toBe(201);
});

describe('editions', () => {
  test('the same file twice for a country is one report, and another country’s copy is independent', async () => {
    const file = pdfOf([[{ text: 'The agency runs ten shelters.', y: 700 }]]);
    const [first, second] = await Promise.all([upload('BJ', file), upload('BJ', file)]);
    expect([first.status, second.status, second.body]).toEqual([201, 201, first.body]);
    const copy = (await upload('TG', file, { title: 'Shelters' })).body;
    expect(copy).toMatchObject({ title: 'Shelters', countries: ['TG'], pages: 1 });
    await service.enter(`/api/country-reports/${copy.reportId}/withdrawal`, { reason: 'It is about Benin.' });
    expect([await found('BJ', { q: 'shelters' }), await found('TG', { q: 'shelters' })]).toEqual([['The agency runs ten shelters.'], []]);

    const shared = (await upload('BJ,BF,CI', file)).body;
    expect(shared.countries).toEqual(['BF', 'CI']);
    const partial = await upload('BF', '<p>The agency runs six shelters.</p>', { replaces: shared.reportId });
    expect(partial.body.errors).toMatchObject([{ rule: 'other-country' }]);
  });

  test('a newer edition takes the earlier one out of the search, and intake learns of it and can still cite it', async () => {
    const earlier = (await upload('GH', '<p>7.1.1 The agency runs two shelters.</p>', { address: 'https://example.org/report' })).body;
    const [{ passageId }] = (await search('GH', { q: 'shelters' })).body.items;
    const file = docxOf({ document: '<w:p><w:r><w:t>The agency runs five shelters.</w:t></w:r></w:p>' });
    const refused = await upload('GH', file, { replaces: earlier.reportId, publishedOn: '2025-01-01' });
    expect(refused.body.errors).toMatchObject([{ rule: 'older-edition' }]);
    const later = (await upload('GH', file, { replaces: earlier.reportId })).body;

    expect(await found('GH', { q: 'shelters' })).toEqual(['The agency runs five shelters.']);
    const outdated = { reportId: earlier.reportId, status: 'replaced', replacedBy: later.reportId };
    expect((await service.read('mona.monitor', '/api/countries/GH/reports')).body.items).toMatchObject([later, outdated]);
    await service.drain();
    expect(announced.filter(({ status }) => status === 'replaced')).toMatchObject([outdated]);
    const { reportId, publisher, title, publishedOn, address } = earlier;
    expect(await cite('passage', passageId)).toEqual({
      outcome: 'citable',
      quotation: 'The agency runs two shelters.',
      countries: ['GH'],
      sources: [{ reportId, reportStatus: 'replaced', publisher, title, publishedOn, address, paragraph: '7.1.1', page: null }],
    });
    expect((await cite('passage', randomUUID())).outcome).toBe('unknown');
    expect(await actionsOn(reportId)).toEqual(['country-report.add', 'country-report.replace']);
  });

  test('only an analyst withdraws a report, and can keep it in use, marked as withdrawn', async () => {
    const { reportId } = (await upload('CM', '<p>The agency runs one shelter.</p>')).body;
    const path = `/api/country-reports/${reportId}`;
    const withdrawal = { reason: 'The publisher removed it.' };
    const keep = (keptInUse: boolean) => service.change('put', `${path}/kept-in-use`, 0, { keptInUse });
    expect((await keep(true)).status).toBe(409);
    expect((await service.enter(`${path}/withdrawal`, withdrawal, 'olga.officer')).status).toBe(403);
    expect((await service.enter(`${path}/withdrawal`, withdrawal)).body.status).toBe('withdrawn');
    expect((await service.enter(`${path}/withdrawal`, withdrawal)).status).toBe(409);
    expect(await found('CM', { q: 'shelter' })).toEqual([]);
    await service.drain();
    expect(announced).toContainEqual(expect.objectContaining({ reportId, status: 'withdrawn' }));

    await keep(true);
    expect((await search('CM', { q: 'shelter' })).body.items).toMatchObject([{ report: { status: 'withdrawn', keptInUse: true } }]);
    await keep(false);
    expect(await found('CM', { q: 'shelter' })).toEqual([]);
    expect(await actionsOn(reportId)).toEqual(['add', 'keep', 'retire', 'withdraw'].map((step) => `country-report.${step}`));
  });
});

test('a scan, a truncated file and an oversized file are refused with their cause, while a return is reviewed', async () => {
  const files = [pdfOf([[]]), pdfOf([[]]).subarray(0, 200), Buffer.alloc(32 * 1_048_576 + 1)];
  const [reviews, ...answers] = await Promise.all([service.submit([onRecord()]), ...files.map((file) => upload('ML', file))]);
  expect(reviews).toHaveLength(1);
  expect(answers.map(({ body }) => body)).toMatchObject([
    { status: 422, type: '/problems/report-refused', reason: 'scan', detail: expect.stringContaining('OCR') },
    { status: 422, reason: 'damaged', detail: expect.stringContaining('truncated') },
    { status: 413, limitBytes: 32 * 1_048_576 },
  ]);
  expect((await service.read('ana.analyst', '/api/countries/ML/reports')).body.items).toEqual([]);
});
