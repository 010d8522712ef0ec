import { Readable } from 'node:stream';
import { wordsIn } from '@safeguard/contracts';
import { LANGUAGES } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import type { Pages } from './export-parts.js';
import { readableExport } from './readable-export.js';

const pagesOf = (...pages: object[][]): Pages => Readable.from(pages);
interface Reading {
  readonly accesses?: object[][];
  readonly spoken?: readonly string[];
  readonly asked?: Language;
}
async function pageOf(record: Readonly<Record<string, unknown>>, { accesses = [], spoken = [], asked }: Reading = {}): Promise<string> {
  const lists = { documents: () => pagesOf(), accesses: () => pagesOf(...accesses) };
  const parts: string[] = [];
  for await (const part of readableExport({ exportedAt: '2026-01-05', spoken, files: [{ caseRef: 'case', record, lists }] }, asked))
    parts.push(part);
  return parts.join('').replace(/\s*\n\s*/g, '');
}

test('everything is there to read, and nothing of it is markup', async () => {
  const page = await pageOf({ identity: [{ names: ['<img src=x onerror=alert(1)>', `O'Neill & "Co"`] }], travelWindow: null, '<b>': 0 });
  expect(page).toContain('&#60;img src=x onerror=alert(1)&#62;');
  expect(page).toContain('O&#39;Neill &#38; &#34;Co&#34;');
  expect(page).toContain('<h2>Travel dates</h2>–');
  expect(page).toContain('&#60;b&#62;</span></h2>0');
  expect(page).not.toMatch(/<(img|script|link|style|b>)/);
});

// The look fails where the answer is yes. The history in the console and the report for a court have the same words.
test('a court’s order that was found before departure is not told as a no', async () => {
  const page = await pageOf({ history: [{ kind: 'recheck', changed: { kind: 'litigation', outcome: 'fails' } }] });
  expect(page).toMatch(/Is there any new court order\?.*Check failed/);
});

/** A field without words says in English what it is. */
const NOT_TRANSLATED = '<span lang="en">';
const RECORD = {
  openSafeguards: ['SG-34'],
  evidence: [{ kind: 'EV-17', persons: null, outcome: 'favourable', validFrom: '2026-03-02' }],
  history: [{ kind: 'second-approve', recordedAt: '2026-03-02T10:11:12.000Z', changed: { code: 'CN-05', given: true } }],
  facts: { yearsAway: 3, languages: ['uk'], familySupport: 'hostile' },
  reviews: [{ code: 'SG-04', question: 'In English', because: [{ expression: 'maybe(threatsReceived)', value: 'unknown' }] }],
  destinationCountry: 'AL',
  destinationRegion: 'SV-02',
  journeys: [{ departsLocal: '2026-03-02T10:11', contact: { name: 'partner' } }],
};

test('codes are told in words, and those that people ask for by telephone stand behind', async () => {
  const page = await pageOf(RECORD, { accesses: [[{ action: 'return.read-file' }], [{ action: 'person.export', roles: ['partner'] }]] });
  for (const words of [
    'Reintegration support (SG-34)',
    'Fitness-to-travel certificate (EV-17)',
    'Return approved: second signature',
    'Follow-up visits or calls after return (CN-05)',
    'Albania (AL)',
    'Ukrainian',
    'Threats against the person or relatives',
    'Document viewed',
    'All data exported',
    '<bdi>SV-02</bdi>',
    '<bdi>partner</bdi>',
    '<time datetime="2026-03-02T10:11:12.000Z">March 2, 2026 at 10:11:12 AM UTC</time>',
    '<time datetime="2026-03-02T10:11">March 2, 2026 at 10:11 AM</time>',
  ])
    expect(page).toContain(words);
  expect(page).not.toContain('In English');
});

test.each(LANGUAGES)('%s: whoever speaks it reads all of it in their language and direction', async (language) => {
  const page = await pageOf(RECORD, { spoken: ['xx', language, 'en'] });
  expect(page).toContain(`<html lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">`);
  expect(page).toContain(new Intl.DateTimeFormat(language, { dateStyle: 'long', timeZone: 'UTC' }).format(new Date('2026-03-02')));
  const words = wordsIn(language);
  for (const code of ['SG-34', 'EV-17', 'kind.second-approve', 'CN-05', 'value.hostile', 'SG-04.question', 'threatsReceived'])
    expect(page).toContain(words.get(code) ?? code);
  expect(page).not.toContain(NOT_TRANSLATED);
  expect(await pageOf(RECORD, { spoken: ['xx'], asked: language })).toBe(page);
});
