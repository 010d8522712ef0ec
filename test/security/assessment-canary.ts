import { baselineFacts, until } from '@safeguard/testing';
import type { Body } from '../compatibility/fixture-responses.js';
import { mailedLinks } from './external-user-canary.js';
import type { World } from './external-user-canary.js';

const ASSESSOR = 'aron.assessor';
const QUOTATION = 'Lenders in this invented country collect debts from relatives';
const CHOICES = { interviewedOn: '2020-01-04', credibility: 'uncertain', realRisk: 'no' };

type Send = World['send'];

async function done(send: Send, ...request: Parameters<Send>) {
  const answer = await send(...request);
  expect([request[2], answer.status < 300 ? 'done' : answer.body]).toEqual([request[2], 'done']);
  return answer.body as Body;
}

/** Fills every field of every part of the draft with `<words> <part's kind>`. */
export async function draftAssessment(send: Send, caseRef: string, words: string, citations: readonly object[] = []): Promise<void> {
  const path = `/api/returns/${caseRef}/assessment`;
  for (const { partId, kind, fields } of (await done(send, ASSESSOR, 'GET', path)).form) {
    const text = Object.fromEntries(fields.map(({ name }) => [name, CHOICES[name] ?? `${words} ${kind}`]));
    await done(send, ASSESSOR, 'PUT', `${path}/parts/${partId}`, { version: 0, text, citations });
  }
}

export async function signAssessment(send: Send, caseRef: string): Promise<void> {
  const path = `/api/returns/${caseRef}/assessment`;
  const { revision, draft } = await done(send, ASSESSOR, 'GET', path);
  await done(
    send,
    ASSESSOR,
    'POST',
    `${path}/signature`,
    { independent: true, draftDigest: draft.digest },
    { 'if-match': `"${revision}"` },
  );
}

/** Writes the canary into a search, a draft and a signed assessment. Neither a monitor nor a mailed link may get the text or a quotation. */
export async function writeAssessmentCanaries(world: World): Promise<string[]> {
  const { system, send, word, mailbox, dueOn } = world;
  const { caseRef, persons } = await done(send, 'olga.officer', 'POST', '/api/returns', {
    facts: baselineFacts({ destinationCountry: 'MD', debtOutstanding: 'yes' }),
    persons: [{ role: 'principal', ageBand: '21-29' }],
  });
  const path = `/api/returns/${caseRef}`;
  const report = '/api/country-reports?country=MD&publisher=Invented&title=Invented&publishedOn=2026-01-01';
  await done(send, 'ana.analyst', 'POST', report, `<p>${QUOTATION}, its sources say.</p>`, { 'content-type': 'text/html' });
  const { items } = await done(send, ASSESSOR, 'POST', '/api/countries/MD/passages/search', { q: `Does ${word} collect debts?` });
  await draftAssessment(send, caseRef, word, [{ kind: 'passage', id: items[0].passageId }]);
  // A refused save must not echo either text.
  const refused = (text: object) => send(ASSESSOR, 'PUT', `${path}/assessment/parts/account`, { version: 0, text, citations: [] });
  expect([(await refused({ fears: word })).status, (await refused({ interviewedOn: word })).status]).toEqual([409, 422]);
  await signAssessment(send, caseRef);

  const secret = new RegExp(`${word}|${QUOTATION}`);
  const shownTo = async (user: string, page: string) => JSON.stringify((await send(user, 'GET', `${path}${page}`)).body);
  for (const text of [word, QUOTATION]) expect(await shownTo('olga.officer', '/assessment')).toContain(text);
  for (const user of ['mona.monitor', 'carla.coordinator'])
    for (const page of ['', '/timeline', '/assessment', '/assessment/versions/1']) expect(await shownTo(user, page)).not.toMatch(secret);

  const linkPattern = /\/api\/evidence-links\/[\w.~-]+/;
  const earlier = mailedLinks(world, linkPattern);
  await done(send, 'olga.officer', 'POST', `${path}/evidence-requests`, {
    ...{ kinds: ['EV-01'], issuerRole: 'assessor', language: 'en', dueOn, email: `${mailbox}@assessors.example` },
    persons: [{ personRef: persons[0].personRef, label: 'your client' }],
  });
  const link = await until(() => Promise.resolve(mailedLinks(world, linkPattern).find((each) => !earlier.includes(each))), 60_000);
  const page = await (await fetch(`${system.address}${link}`)).text();
  expect(page).toContain('your client');
  expect(page).not.toMatch(secret);
  return [link];
}
