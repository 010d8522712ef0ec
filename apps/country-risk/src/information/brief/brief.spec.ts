import { randomUUID } from 'node:crypto';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { RunningService } from '../../../test/running-service.js';
import { outdatedAs } from './brief-entry.js';
import type { BriefEntryView } from './brief.dto.js';
import { BriefService } from './brief.service.js';
import { passagesAt } from './cited-paragraphs.js';
import { StarterBriefService } from './starter-brief.service.js';
import { shippedBriefs } from './starter-briefs.loader.js';
import { starterEntries } from './starter-entries.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start({ COUNTRY_RISK_DEMONSTRATION: 'false' });
});
afterAll(() => service.stop());

const OUTSIDE = { publisher: 'Invented Institute', title: 'Invented report', publishedOn: '2026-01-10', paragraph: '4.2' };
const ENTRY = { topic: 'shelters', text: 'Shelters admit a woman for six weeks.', outsideSource: OUTSIDE };

const briefOf = async (code: string) => (await service.read('olga.officer', `/api/countries/${code}/brief`)).body.items as BriefEntryView[];
const citationOf = (entryId: string) =>
  service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(BriefService).citation(tx, entryId));
const change = (method: 'put' | 'post' | 'delete', { country, entryId, revision }: BriefEntryView, body?: object) =>
  service.change(method, `/api/countries/${country}/brief/${entryId}${method === 'post' ? '/check' : ''}`, revision, body);

async function uploadedPassage(country: string, sentence: string, query = ''): Promise<{ reportId: string; passageId: string }> {
  const path = `/api/country-reports?country=${country}&publisher=Invented&title=Invented&publishedOn=2026-02-01${query}`;
  const { reportId } = (await service.upload(path, `<html><main><h2>Shelters</h2><p>2.1.1 ${sentence}</p></main></html>`, 'text/html'))
    .body;
  const [row] = await service.rows<{ id: string }>('SELECT passage_id AS id FROM report_passage WHERE report_id = $1', [reportId]);
  return { reportId, passageId: row!.id };
}

test('an analyst adds, edits and removes an entry, and cannot overwrite an unseen change', async () => {
  expect((await service.enter('/api/countries/GH/brief', ENTRY, 'olga.officer')).status).toBe(403);
  const added = (await service.enter('/api/countries/GH/brief', { ...ENTRY, region: 'GH-AA' })).body as BriefEntryView;
  expect(await briefOf('GH')).toMatchObject([
    { region: 'GH-AA', kind: 'evidence', isModelWritten: false, isCitable: true, sources: [OUTSIDE] },
  ]);
  const text = 'Shelters admit a woman for six months.';
  const edited = (await change('put', added, { ...ENTRY, text })).body as BriefEntryView;
  expect(await citationOf(added.entryId)).toMatchObject({ outcome: 'citable', quotation: text, countries: ['GH'], sources: [OUTSIDE] });
  expect([(await change('put', added, ENTRY)).status, (await change('delete', added)).status]).toEqual([412, 412]);
  expect((await change('delete', { ...edited, country: 'TG' })).status).toBe(404);
  expect((await change('delete', edited)).status).toBe(204);
  expect([await briefOf('GH'), (await citationOf(added.entryId)).outcome]).toEqual([[], 'unknown']);
});

test.each([
  ['no source', { outsideSource: undefined }, '#/passageIds'],
  ['an unknown passage', { passageIds: [randomUUID()] }, '#/passageIds'],
  ['a region of another country', { region: 'NG-ED' }, '#/region'],
  ['a source without a paragraph', { outsideSource: { ...OUTSIDE, paragraph: undefined } }, '#/outsideSource/paragraph'],
  ['a source from the future', { outsideSource: { ...OUTSIDE, publishedOn: '2062-01-10' } }, '#/outsideSource/publishedOn'],
  ['an address that is no web page', { outsideSource: { ...OUTSIDE, address: 'file:///report.pdf' } }, '#/outsideSource/address'],
])('refuses an entry with %s', async (_name, fields, pointer) => {
  const { status, body } = await service.enter('/api/countries/GH/brief', { ...ENTRY, ...fields });
  expect([status, body.errors[0].pointer]).toEqual([422, pointer]);
});

test('an entry quotes only reports on its country, and is marked when its report is replaced', async () => {
  const { reportId, passageId } = await uploadedPassage('KE', 'The shelters of this invented town admit a woman for six weeks at most.');
  const entry = { ...ENTRY, outsideSource: undefined, passageIds: [passageId] };
  expect((await service.enter('/api/countries/GH/brief', entry)).status).toBe(422);
  expect((await service.enter('/api/countries/KE/brief', entry)).body.sources).toMatchObject([
    { reportId, paragraph: '2.1.1', reportStatus: 'current' },
  ]);
  await uploadedPassage('KE', 'The shelters of this invented town admit a woman for six months at most.', `&replaces=${reportId}`);
  expect(await briefOf('KE')).toMatchObject([{ sources: [{ passageId, reportStatus: 'replaced' }] }]);
});

test.each([
  ['no stored report', [], null],
  ['the same edition', [['2026-01-20', 'current']], null],
  ['an earlier edition', [['2024-01-10', 'replaced']], null],
  ['a later edition', [['2026-09-01', 'current']], 'replaced'],
  ['the same edition, withdrawn', [['2026-01-10', 'withdrawn']], 'withdrawn'],
] as const)('judges an outside source by the reports at its address: %s', (_name, stored, expected) => {
  const address = 'https://example.org/report';
  const editions = stored.map(([publishedOn, status]) => ({ address, publishedOn, status }));
  expect(outdatedAs({ ...OUTSIDE, address }, editions)).toBe(expected);
});

test('every shipped entry has its own id, and is labelled and uncitable until an analyst checks it', async () => {
  const shipped = shippedBriefs().flatMap(starterEntries);
  const stored = (await Promise.all(['AL', 'CN', 'NG', 'VN'].map(briefOf))).flat();
  expect(stored).toHaveLength(shipped.length);
  expect(stored.filter(({ isModelWritten, isCitable, sources }) => !isModelWritten || isCitable || !sources[0]?.paragraph)).toEqual([]);
  expect(stored.filter(({ sources }) => sources[0]?.reportStatus === 'withdrawn')).not.toEqual([]);
  const [first] = stored as [BriefEntryView];
  expect((await citationOf(first.entryId)).outcome).toBe('unchecked');
  expect((await change('post', first)).body).toMatchObject({ isModelWritten: true, isCitable: true });
  expect(await citationOf(first.entryId)).toMatchObject({
    outcome: 'citable',
    entry: { isModelWritten: true, checkedOn: expect.any(String) },
  });
});

test.each([
  ['2.4.1', ['2.4.1']],
  ['2.4.9 to 2.4.11', ['2.4.9', '2.4.10', '2.4.11']],
  ['2.4.10, 2.4.1', ['2.4.1', '2.4.10']],
  ['3.2.1 (second)', ['3.2.1']],
  ['p. 4', ['2.4.10']],
  ['Annex', []],
])('finds the paragraphs that “%s” names', (reference, expected) => {
  const placed = ['2.4.1', '2.4.2', '2.4.9', '2.4.10', '2.4.11', '3.2.1', '4'].map((paragraph, index) => ({
    passageId: paragraph,
    reportId: 'report',
    paragraph,
    page: String(index + 1),
  }));
  expect(passagesAt(reference, placed).map(({ paragraph }) => paragraph)).toEqual(expected);
});

const ADDRESS = 'https://example.org/report';
const IN_FILE = { topic: 'shelters', kind: 'evidence', isModelWritten: false, sources: [{ ...OUTSIDE, address: ADDRESS }] };
const fileOf = (country: string, ...entries: object[]) => ({ format: 'return-safeguard-brief/1', country, entries });
const importInto = (country: string, file: object) => service.enter(`/api/countries/${country}/brief/imports`, file);
const exportOf = async (country: string) => (await service.read('ana.analyst', `/api/countries/${country}/brief/export`)).body;
const checkAll = (country: string, entries: readonly BriefEntryView[]) =>
  service.enter(`/api/countries/${country}/brief/checks`, { entries: entries.map(({ entryId, revision }) => ({ entryId, revision })) });

test('shows a topic’s unchecked entries beside their paragraphs in the same edition, and checks all of them or none', async () => {
  const sentence = 'The shelters of this invented town admit a woman for six weeks at most.';
  await uploadedPassage('SN', sentence, `&address=${ADDRESS}`);
  const citing = (text: string, publishedOn: string) => ({
    ...IN_FILE,
    text,
    sources: [{ ...OUTSIDE, address: ADDRESS, paragraph: '2.1.1', publishedOn }],
  });
  const others = { ...IN_FILE, topic: 'debt', text: 'This entry has another topic.' };
  await importInto('SN', fileOf('SN', citing(ENTRY.text, '2026-01-10'), citing('This cites an earlier edition.', '2024-01-10'), others));
  const unchecked = async () => (await service.read('ana.analyst', '/api/countries/SN/brief/unchecked?topic=shelters')).body.items;
  const items = await unchecked();
  expect(items).toMatchObject([{ entry: { text: ENTRY.text }, passages: [{ text: expect.stringContaining(sentence) }] }, { passages: [] }]);
  const [first, second] = items.map(({ entry }) => entry);
  expect((await checkAll('SN', [first, { ...second, revision: 2 }])).status).toBe(412);
  expect(await unchecked()).toHaveLength(2);
  expect((await checkAll('SN', [first, second])).status).toBe(204);
  expect(await unchecked()).toEqual([]);
  expect((await briefOf('SN')).filter(({ isCitable }) => !isCitable)).toMatchObject([{ topic: 'debt' }]);
});

test('exports what analysts wrote or checked with its sources, and no account, id or local answer', async () => {
  const { passageId } = await uploadedPassage('CN', 'The shelters of this invented town admit a woman for six days at most.');
  const [starter] = (await briefOf('CN')) as [BriefEntryView];
  await checkAll('CN', [starter]);
  const localAnswer = { publisher: 'Local answer', title: 'Own visit', publishedOn: '2026-01-10', paragraph: '5e0c1a2b' };
  await service.enter('/api/countries/CN/brief', { ...ENTRY, text: 'A partner answered this in a case.', outsideSource: localAnswer });
  await service.enter('/api/countries/CN/brief', { ...ENTRY, passageIds: [passageId], outsideSource: IN_FILE.sources[0] });
  const { topic, kind, text, outsideSource } = starter;
  const quoted = { publisher: 'Invented', title: 'Invented', publishedOn: '2026-02-01', paragraph: '2.1.1' };
  expect(await exportOf('CN')).toEqual(
    fileOf(
      'CN',
      { topic, kind, text, isModelWritten: true, sources: [outsideSource] },
      { ...IN_FILE, text: ENTRY.text, sources: [quoted, ...IN_FILE.sources] },
    ),
  );
  expect((await importInto('CN', await exportOf('CN'))).body).toEqual({ added: 0, known: 2 });
});

test('imports entries as unchecked, and a second import changes nothing, even after an edit or a removal', async () => {
  const sources = [...IN_FILE.sources, { ...OUTSIDE, paragraph: 'p. 7' }];
  const entries = ['kept', 'edited', 'removed'].map((fate) => ({
    ...IN_FILE,
    sources,
    isModelWritten: true,
    text: `This invented entry is ${fate}.`,
  }));
  const file = fileOf('ML', ...entries);
  expect((await importInto('ML', file)).body).toEqual({ added: 3, known: 0 });
  const [kept, edited, removed] = (await briefOf('ML')) as [BriefEntryView, BriefEntryView, BriefEntryView];
  expect(kept).toMatchObject({ isImported: true, isModelWritten: true, needsCheck: true, sources });
  expect([(await citationOf(kept.entryId)).outcome, (await exportOf('ML')).entries]).toEqual(['unchecked', []]);
  await change('put', edited, ENTRY);
  await change('delete', removed);
  await checkAll('ML', [kept]);
  const before = await briefOf('ML');
  expect((await importInto('ML', file)).body).toEqual({ added: 0, known: 3 });
  expect(await briefOf('ML')).toEqual(before);
  expect(await exportOf('ML')).toEqual(fileOf('ML', entries[0]!));
});

const GOOD = { ...IN_FILE, text: ENTRY.text };
test.each([
  ['another format', { ...fileOf('NE', GOOD), format: 'return-safeguard-brief/2' }, '#/format'],
  ['another country', fileOf('ML', GOOD), '#/country'],
  ['a region of another country', fileOf('NE', GOOD, { ...GOOD, region: 'NG-ED' }), '#/entries/1/region'],
  ['an entry without a source', fileOf('NE', GOOD, { ...GOOD, sources: [] }), '#/entries/1/sources'],
  [
    'a source from the future',
    fileOf('NE', { ...GOOD, sources: [{ ...OUTSIDE, publishedOn: '2062-01-10' }] }),
    '#/entries/0/sources/0/publishedOn',
  ],
  ['a claim that an entry is checked', fileOf('NE', { ...GOOD, checkedOn: '2026-01-10' }), '#/entries/0/checkedOn'],
  ['more than 500 entries', fileOf('NE', ...Array.from({ length: 501 }, () => GOOD)), '#/entries'],
])('refuses a whole file with %s', async (_name, file, pointer) => {
  const { status, body } = await importInto('NE', file);
  expect([status, body.errors[0].pointer, await briefOf('NE')]).toEqual([422, pointer, []]);
});

test('an upgrade corrects and drops starter entries, but keeps what analysts edited or removed', async () => {
  const release = (texts: Record<string, string>) =>
    service.app.get(StarterBriefService).load([
      {
        ...{ country: 'TG', sources: { note: OUTSIDE } },
        entries: Object.entries(texts).map(([id, text]) => ({ id, text, topic: 'debt', kind: 'evidence', source: 'note', paragraph: '1' })),
      },
    ]);
  await release({ a: 'edited', b: 'removed', c: 'checked', d: 'checked, then corrected', e: 'dropped' });
  const [edited, removed, checked, corrected] = await briefOf('TG');
  await change('put', edited!, { ...ENTRY, topic: 'debt' });
  await change('delete', removed!);
  for (const entry of [checked, corrected]) await change('post', entry!);
  await release({ a: 'edited, in a new release', b: 'removed, in a new release', c: 'checked', d: 'corrected', f: 'new' });
  expect((await briefOf('TG')).map(({ text, isCitable }) => [text, isCitable])).toEqual([
    [ENTRY.text, false],
    ['checked', true],
    ['corrected', false],
    ['new', false],
  ]);
});

test('in a demonstration, starter entries can be cited unchecked', async () => {
  await service.app.close();
  await service.run(undefined, { COUNTRY_RISK_DEMONSTRATION: 'true' });
  expect(new Set((await briefOf('NG')).map(({ isCitable }) => isCitable))).toEqual(new Set([true]));
});
