import { randomUUID } from 'node:crypto';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { RunningService } from '../../../test/running-service.js';
import { outdatedAs } from './brief-entry.js';
import type { BriefEntryView } from './brief.dto.js';
import { BriefService } from './brief.service.js';
import { StarterBriefService } from './starter-brief.service.js';
import { shippedBriefs } from './starter-briefs.loader.js';
import { starterEntries } from './starter-entries.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start({ COUNTRY_RISK_DEMONSTRATION: 'false' });
}, 60_000);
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
