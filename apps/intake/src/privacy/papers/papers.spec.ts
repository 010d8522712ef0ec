import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { ActingIntake } from '../../../test/acting-intake.js';
import { rolesAmong } from '../../database/personal-data/readers.js';
import type { Layout } from '../../decision-document/layout/blocks.js';
import { parseProcessRules, PROCESS_RULES } from '../../person/rules/process-rules.js';
import { CATEGORIES } from './data-tables.js';
import type { Installation } from './installation.js';
import { layOutPaper } from './lay-out-paper.js';
import { PAPER_LANGUAGES, PAPERS } from './paper-texts.js';
import type { Paper, PaperLanguage } from './paper-texts.js';
import { loadPaperTexts } from './paper-texts.loader.js';

const INSTALLATION: Installation = {
  version: '1.2.3',
  day: '2027-01-09',
  office: { authority: 'Authority', address: 'Street 1', contact: '110', dutyNumber: '112', complaintsBody: 'Ombudsman' },
  rules: PROCESS_RULES,
  issuerHosts: ['sign-in.example.org'],
  filesHost: undefined,
  keysHost: undefined,
  scansUploads: false,
  mechanisms: ['Germany'],
};

const paperOf = async (paper: Paper, language: PaperLanguage = 'en', differences: Partial<Installation> = {}) =>
  layOutPaper(await loadPaperTexts(paper, language), { ...INSTALLATION, ...differences });
const rowsOf = ({ body }: Layout) => body.flatMap((block) => (block.kind === 'table' ? block.rows : []));
const textOf = ({ body }: Layout) => body.map((block) => (block.kind === 'table' ? block.rows.flat().join('\n') : block.text)).join('\n');
const erasureOf = (layout: Layout, data: string) => rowsOf(layout).find(([content]) => content!.includes(data))![2];

test('a changed retention period changes the record of processing and the impact assessment', async () => {
  const yaml = readFileSync('apps/intake/rules/process.yaml', 'utf8')
    .replace(/file: \{ months: \d+/, 'file: { months: 18')
    .replace(/healthReports: \{ months: \d+/, 'healthReports: { months: 1')
    .replace(/retentionMonths: \d+/, 'retentionMonths: 36');
  const changed = { rules: parseProcessRules(yaml) };
  const erasures = (layout: Layout) =>
    ['Names, birth', 'Uploaded documents', 'Complaints,', 'Coded facts'].map((data) => erasureOf(layout, data));
  expect(erasures(await paperOf('processing-record'))).toEqual([
    '12 months after closing',
    '12 months after closing; health reports: 6 months after arrival',
    '12 months after closing',
    '10 years after closing',
  ]);
  expect(erasures(await paperOf('processing-record', 'en', changed))).toEqual([
    '18 months after closing',
    '18 months after closing; health reports: 1 month after arrival',
    '3 years after closing',
    '10 years after closing',
  ]);
  expect(erasureOf(await paperOf('processing-record', 'de', changed), 'Namen, Geburt')).toBe('18 Monate nach Abschluss');
  expect(textOf(await paperOf('impact-assessment', 'en', changed))).toContain('are erased 18 months after closing');
});

test('the record lists all personal data, and common.de.yaml translates each description', async () => {
  const english = textOf(await paperOf('processing-record'));
  const { contents = {} } = await loadPaperTexts('processing-record', 'de');
  expect(CATEGORIES.filter(({ name, content }) => !english.includes(content) || !(name in contents)).map(({ name }) => name)).toEqual([]);
});

test('the record and the impact assessment explain every consent code that they use', async () => {
  for (const paper of ['processing-record', 'impact-assessment'] as const) {
    const text = textOf(await paperOf(paper));
    expect(text).toContain('CN-13');
    expect(text.match(/CN-\d+/g)!.filter((code) => !text.includes(`\n${code}: `))).toEqual([]);
  }
});

test('the record gives the period for which notification keeps deliveries', async () => {
  const [, days] = /RETENTION_DAYS = (\d+)/.exec(readFileSync('apps/notification/src/delivery/digest.service.ts', 'utf8'))!;
  expect(erasureOf(await paperOf('processing-record'), 'Who was sent')).toBe(`${days} days after it was recorded`);
});

test.each([
  ['return_disclosure.sealed', ['officer', 'senior-officer', 'representative', 'guardian', 'assessor']],
  ['evidence.issuer', ['officer', 'senior-officer', 'representative', 'guardian']],
  ['draft.sealed', ['officer', 'senior-officer']],
  ['reintegration_goal.sealed', ['officer', 'senior-officer', 'partner-caseworker', 'partner-coordinator']],
])('a right that shows %s to only some of its roles names only those as readers', (column, roles) => {
  expect(rolesAmong(CATEGORIES.find(({ name }) => name === column)!.readers)).toEqual(roles);
});

test('the record follows the installation’s settings', async () => {
  const usual = textOf(await paperOf('processing-record'));
  const other = { filesHost: 's3.example.org', keysHost: 'vault.example.org', scansUploads: true, mechanisms: [] };
  const changed = textOf(await paperOf('processing-record', 'en', other));
  const texts = ['s3.example.org', 'vault.example.org', 'Every upload is scanned', 'documents of a referral', 'Switched on for: Germany'];
  expect(texts.map((text) => usual.includes(text))).toEqual([false, false, false, true, true]);
  expect(texts.map((text) => changed.includes(text))).toEqual([true, true, true, false, false]);
});

test.each(PAPERS)('the %s is a marked draft with the same parts and blanks in each language, and nothing unfilled', async (paper) => {
  const [english, german] = (await Promise.all(PAPER_LANGUAGES.map((language) => paperOf(paper, language)))) as [Layout, Layout];
  const shapeOf = ({ body }: Layout) =>
    body.map((block) => [
      block.kind === 'table' ? block.rows.map((row) => row.length) : block.style,
      JSON.stringify(block).split('►').length,
    ]);
  expect(shapeOf(german)).toEqual(shapeOf(english));
  expect(textOf(english)).toContain('Draft. No lawyer has reviewed it.');
  expect(textOf(german)).toContain('Entwurf. Er wurde nicht juristisch geprüft.');
  expect(textOf(english) + textOf(german)).not.toMatch(/\{\{|\[\[|undefined|\[object|\b(blank|readers|after|part)\.[a-z]/);
  const { body, sections } = await loadPaperTexts(paper, 'en');
  expect(body.filter((block) => typeof block === 'object' && 'include' in block && !(block.include in sections))).toEqual([]);
});

describe('the download', () => {
  let intake: ActingIntake;
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'papers-'));
    const contacts = join(folder, 'contacts.yaml');
    writeFileSync(contacts, "authorities:\n  authority-north: { dutyNumber: '+49 30 555 0100', complaintsBody: ombudsman }\n");
    intake = await ActingIntake.start({
      INTAKE_CONTACTS_FILE: contacts,
      GATEWAY_ORGANISATION_NAMES: '{"ombudsman":"Ombudsstelle Musterland"}',
    });
    const letterhead = { name: 'Landratsamt <Muster> & Co', address: 'Markt 1\n12345 Musterstadt' };
    expect((await intake.send('put', 'sara.senior', '/api/decision-texts', { letterhead })).status).toBe(200);
  });
  afterAll(async () => {
    await intake.stop();
    rmSync(folder, { recursive: true });
  });

  async function download(user: Parameters<ActingIntake['get']>[0], path: string): Promise<Buffer> {
    const headers = { authorization: `Bearer ${await intake.issuer.token(user)}` };
    const { statusCode, rawPayload } = await intake.app.inject({ url: `/api/papers/${path}`, headers });
    expect(statusCode).toBe(200);
    return rawPayload;
  }
  const xmlOf = (file: Buffer) => strFromU8(unzipSync(file)['word/document.xml']!);

  test.each(['dina.dpo', 'sara.senior', 'otto.operator'] as const)(
    '%s gets the authority’s details, and highlighted blanks',
    async (user) => {
      const xml = xmlOf(await download(user, 'processing-record?language=de'));
      for (const text of ['Landratsamt &lt;Muster&gt; &amp; Co', 'Markt 1, 12345 Musterstadt', 'Ombudsstelle Musterland'])
        expect(xml).toContain(text);
      expect(xml).toMatch(/w:fill="FFF099"[^>]*\/><\/w:rPr><w:t[^>]*>\[► Telefon und E-Mail-Adresse der Behörde\]</);
    },
  );

  test('another organisation’s data protection officer gets blanks, and other roles and unknown papers are refused', async () => {
    expect(xmlOf(await download('dora.dpo', 'partner-agreement'))).toContain('[► Name of the authority]');
    const statusOf = async (user: 'olga.officer' | 'dina.dpo', path: string) => (await intake.get(user, `/api/papers/${path}`)).status;
    expect(await statusOf('olga.officer', 'processing-record')).toBe(403);
    expect([await statusOf('dina.dpo', 'common'), await statusOf('dina.dpo', 'processing-record?language=fr')]).toEqual([422, 422]);
  });
});
