import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PERSON_LANGUAGES } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import type { ActingIntake } from '../../../test/acting-intake.js';
import {
  bodyOf,
  decide,
  fileOf,
  invite,
  passTo,
  record,
  refer,
  refusalOf,
  startWithMechanisms,
  WHY,
} from '../../../test/referral-setup.js';
import type { PrintoutView } from './printout.dto.js';
import { loadTranslations, TEMPLATE_FILE } from './translations.loader.js';

const TEMPLATE = readFileSync(TEMPLATE_FILE, 'utf8');
const PERSIAN = TEMPLATE.replace('name: English', 'name: فارسی')
  .replace('direction: ltr', 'direction: rtl')
  .replace('Your rights', 'حقوق شما');

const root = mkdtempSync(join(tmpdir(), 'languages-'));
afterAll(() => rmSync(root, { recursive: true }));

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(join(root, 'referral-'));
  mkdirSync(join(folder, 'languages'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, 'languages', name), content);
  return folder;
}

describe('an added translation', () => {
  test.each([
    ['UTF-8', PERSIAN],
    ['UTF-8 with a byte order mark and CRLF', `\ufeff${PERSIAN.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\ufeff${PERSIAN}`, 'utf16le')],
  ])('is read from %s', async (_, content) => {
    const loaded = await loadTranslations(folderWith({ 'fa_af.yml': content, '.DS_Store': 'x', 'README.md': 'x' }));
    expect(loaded.get('fa-AF')).toMatchObject({ name: 'فارسی', direction: 'rtl', texts: { 'rights.title': 'حقوق شما' } });
    expect(loaded.size).toBe((await loadTranslations(undefined)).size + 1);
  });

  test('may lack texts that were added in a later version', async () => {
    const older = TEMPLATE.replaceAll(/^letter\.review-(period|working-days|body):.*\n.*\n/gm, '');
    const loaded = await loadTranslations(folderWith({ 'am.yaml': older }));
    expect([older.includes('{period}'), loaded.get('am')?.texts['letter.review-period']]).toEqual([false, 'Time limit: {period}.']);
  });

  test('replaces the shipped translation of the same language', async () => {
    const loaded = await loadTranslations(folderWith({ 'en.yaml': TEMPLATE.replace('Your rights', 'Know your rights') }));
    expect(loaded.get('en')?.texts['rights.title']).toBe('Know your rights');
  });

  test.each([
    ['am.yaml', TEMPLATE.replace('{reference}', '{numéro}'), /am\.yaml.*line \d+: "letter.reference" must contain \{reference\}/],
    ['am.yaml', TEMPLATE.replace('rights.help:', 'droits.aide:'), /"droits.aide" is not a key.*missing: rights\.help$/],
    ['am.yaml', TEMPLATE.replace('  Your rights\n', ''), /line \d+: "rights.title" has no text/],
    ['am.yaml', TEMPLATE.replace('direction: ltr', 'direction: right'), /must be ltr or rtl/],
    ['am.yaml', TEMPLATE.replace('  Your rights', 'Your rights'), /line \d+: .*indent with spaces/],
    ['am.yaml', '', /start from the template/],
    ['am.yaml', Buffer.from(TEMPLATE.replace('Your rights', 'Vos droits protégés'), 'latin1'), /save it as UTF-8/],
    ['Amharic.yaml', TEMPLATE, /Amharic\.yaml.*language code/],
    ['am.yaml.txt', TEMPLATE, /am\.yaml\.txt.*language code/],
  ])('is refused with its file and the cause: %#', async (name, content, cause) => {
    await expect(loadTranslations(folderWith({ [name]: content }))).rejects.toThrow(cause);
  });
});

describe('the printouts', () => {
  let intake: ActingIntake;
  beforeAll(async () => {
    const folder = folderWith({ 'fa.yaml': PERSIAN });
    cpSync('apps/intake/test/mechanisms', folder, { recursive: true });
    intake = await startWithMechanisms({ INTAKE_REFERRAL_FOLDER: folder });
  });
  afterAll(() => intake.stop());

  const letter = (id: string, recordId: string, language: string, user: DemoUserName = 'ida.identifier') =>
    intake.get(user, `/api/referrals/${id}/decisions/${recordId}/letter?language=${language}`);
  const textOf = async (...asked: Parameters<typeof letter>): Promise<string> => JSON.stringify(bodyOf(await letter(...asked)));

  test('a first responder gets the rights sheet in each shipped and added language', async () => {
    const { items } = bodyOf<{ items: { language: string }[] }>(await intake.get('fiona.responder', '/api/referral-languages'));
    expect(items.map(({ language }) => language)).toEqual(expect.arrayContaining([...PERSON_LANGUAGES, 'fa']));
    const sheet = (language: string) => intake.get('fiona.responder', `/api/referral-languages/rights-sheet?language=${language}`);
    expect(bodyOf<PrintoutView>(await sheet('fa'))).toMatchObject({ language: 'fa', direction: 'rtl', title: 'حقوق شما' });
    expect((await sheet('am')).body.errors).toMatchObject([{ detail: expect.stringContaining('one translation file') }]);
  });

  test('a refusal letter gives the reasons, and the last day for a review once the person is notified', async () => {
    await passTo(intake, '2028-01-27T10:00:00Z');
    const id = await refer(intake, { identity: { names: [{ given: 'Hoa', family: 'Inventa' }] } });
    const { recordId } = await decide(intake, id, 'initial', 'negative');
    const before = await textOf(id, recordId, 'en');
    for (const part of [
      'Hoa Inventa',
      'does not recognise you',
      WHY,
      'The time limit starts when you are notified',
      'Time limit: 30 days.',
      'Send your request to: ',
    ])
      expect(before).toContain(part);
    await passTo(intake, '2028-01-31T10:00:00Z');
    await record(intake, 'ida.identifier', id, 'notifications', { recordId, notifiedOn: '2028-01-31' });
    expect(await textOf(id, recordId, 'fr')).toContain('jusqu’au 1 mars 2028');
    // The year is Gregorian, although Persian defaults to another calendar.
    expect(await textOf(id, recordId, 'fa')).toContain('۲۰۲۸');
  });

  test('a positive letter names the reflection period, and is only for those who may read the reasons', async () => {
    await passTo(intake, '2028-04-03T10:00:00Z');
    const id = await refer(intake);
    const { recordId } = await decide(intake, id, 'initial', 'positive');
    expect(await textOf(id, recordId, 'en')).toMatch(/reasonable grounds.*at least until 3 May 2028/);
    await invite(intake, id, 'konrad.counsellor');
    for (const user of ['konrad.counsellor', 'mona.monitor', 'rita.representative'] as const)
      expect(refusalOf(await letter(id, recordId, 'en', user))).toBe('404 not-found');
    expect((await letter(id, recordId, 'en', 'olga.officer')).status).toBe(403);
  });

  test('the letter of a refusal no longer applies once another body has confirmed the person', async () => {
    await passTo(intake, '2028-04-20T10:00:00Z');
    const id = await refer(intake, { mechanism: 'ge' });
    const positions = ['A', 'B', 'C', 'D', 'E'].map((member) => ({ member, vote: 'against' }));
    const { recordId } = await decide(intake, id, 'status', 'negative', { body: 'permanent-group', positions });
    expect(await textOf(id, recordId, 'en')).toContain('does not recognise you');
    await decide(intake, id, 'status', 'positive', { body: 'law-enforcement', document: 'Order 12' });
    const text = await textOf(id, recordId, 'en');
    expect(text).toContain('"title":"Set aside');
    expect(text).not.toMatch(/does not recognise you|go to court/);
  });

  test('the letter of a refusal that was set aside says so, also after a second refusal', async () => {
    await passTo(intake, '2028-05-02T10:00:00Z');
    const id = await refer(intake);
    await invite(intake, id, 'rita.representative');
    const { recordId } = await decide(intake, id, 'initial', 'negative');
    await record(intake, 'rita.representative', id, 'challenges', { type: 'review', reasons: WHY });
    await passTo(intake, '2028-05-04T10:00:00Z');
    await record(intake, 'ivan.identifier', id, 'review-decisions', { outcome: 'allowed', reasons: WHY });
    const second = await decide(intake, id, 'initial', 'negative');
    const text = await textOf(id, recordId, 'en');
    expect(text).toMatch(/"title":"Set aside.*set aside on 4 May 2028/);
    expect(text).not.toMatch(/does not recognise you|ask for a review|go to court/);
    expect(await textOf(id, second.recordId, 'en')).toContain('does not recognise you');
    const marked = (await fileOf(intake, id)).records.filter(({ setAsideAt }) => setAsideAt !== undefined);
    expect(marked).toMatchObject([{ recordId, setAsideAt: expect.stringMatching(/^2028-05-04/) }]);
  });
});
