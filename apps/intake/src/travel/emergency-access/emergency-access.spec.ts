import { randomUUID } from 'node:crypto';
import { MOST_ON_RECORD } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED } from '@safeguard/testing';
import { ActingIntake } from '../../../test/acting-intake.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
}, 60_000);
afterAll(() => intake.stop());

const REASONS = 'A message says that the traffickers wait for her at the station tonight.';
let born = 1960;
const names = [{ full: 'Invented Person' }];
async function registered(): Promise<{ caseRef: string; personRef: string }> {
  const persons = [{ identity: { names, birthDate: String((born += 1)), contact: { phones: ['+1 555 0199'] } } }];
  const { body } = await intake.post('olga.officer', '/api/returns', { persons });
  return { caseRef: body.caseRef, personRef: body.persons[0].personRef };
}

test('an emergency opens name and contact for a while, nothing else, and everybody who answers for it is told', async () => {
  const contact = { phones: ['+1 555 0199'], safeWay: 'ask for the baker' };
  const papers = { numbers: [{ kind: 'national-id', number: '4711 0815' }], documents: [{ kind: 'passport', number: 'X 12345' }] };
  const identity = { names, contact, birthDate: '1958-02-03', birthPlace: 'Sometown', inDoubt: true, ...papers };
  const { body: file } = await intake.post('olga.officer', '/api/returns', { persons: [{ identity }] });
  const path = `/api/returns/${file.caseRef}/emergency-access`;
  expect((await intake.get('mona.monitor', path)).body.type).toBe('/problems/emergency-over');
  expect((await intake.post('mona.monitor', path, { reasons: 'short' })).status).toBe(422);
  expect((await intake.post('mona.monitor', path, { reasons: REASONS, minutes: 600 })).status).toBe(422);
  expect((await intake.post('olga.officer', path, { reasons: REASONS })).status).toBe(403);
  expect((await intake.post('mona.monitor', path, { reasons: REASONS, minutes: 30 })).status).toBe(201);
  const open = await intake.get('mona.monitor', path);
  expect([open.status, open.headers['cache-control']]).toEqual([200, 'no-store']);
  expect(open.body).toEqual([{ personRef: file.persons[0].personRef, role: 'principal', identity: { names, contact } }]);
  expect((await intake.get('milan.monitor', path)).status).toBe(403);
  // What the person never agreed to does not open with it.
  const consented = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/consented-identity`);
  expect([consented.status, consented.body.type]).toEqual([403, '/problems/not-consented']);
  expect((await intake.alert('AL-30', file))['audience']).toContainEqual({ role: 'dpo', organisation: 'authority-north' });
  await intake.clock.advance({ minutes: 31 });
  expect((await intake.get('mona.monitor', path)).body.type).toBe('/problems/emergency-over');
});

test('one account opens five cases a day in an emergency, however many it asks for at once: names are not collected that way', async () => {
  const files = await Promise.all(Array.from({ length: 7 }, registered));
  const open = ({ caseRef }: { caseRef: string }) =>
    intake.post('milan.monitor', `/api/returns/${caseRef}/emergency-access`, { reasons: REASONS });
  const answers = await Promise.all(files.map(open));
  expect(answers.map(({ status }) => status).sort()).toEqual([201, 201, 201, 201, 201, 409, 409]);
  expect(answers.find(({ status }) => status === 409)?.body.type).toBe('/problems/too-many-emergencies');
  const again = files[answers.findIndex(({ status }) => status === 201)];
  expect(again && (await open(again)).status).toBe(201);
});

test('CN-06: a monitor knows who it is as long as the person agrees', async () => {
  const file = await registered();
  const read = async () => (await intake.get('mona.monitor', `/api/returns/${file.caseRef}/consented-identity`)).status;
  const say = (given: boolean, user: DemoUserName = 'olga.officer', signed: object = SIGNED) =>
    intake.post(user, `/api/returns/${file.caseRef}/consents`, {
      personRef: file.personRef,
      code: 'CN-06',
      given,
      language: 'sq',
      ...signed,
    });
  expect(await read()).toBe(403);
  // Whose word it is, and where that is signed: an officer’s own is none.
  for (const signed of [{}, { whose: 'officer', document: 'form 12' }, { whose: 'person', document: ' ' }])
    expect((await say(true, 'olga.officer', signed)).status).toBe(422);
  await say(true);
  expect(await read()).toBe(200);
  expect((await say(false, 'olga.officer', {})).status).toBe(201);
  expect(await read()).toBe(403);
  // After a no an officer’s paper opens nothing, dated as the no itself or later, nor does it help to be one’s own counsellor.
  const invite = (user: DemoUserName) => {
    const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`, role: 'counsellor' };
    return intake.act('olga.officer', file, 'access', access, {});
  };
  await invite('olga.officer');
  const [{ at }] = (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.consents;
  for (const signed of [SIGNED, { ...SIGNED, happenedAt: new Date(at as string).toISOString() }])
    expect((await say(true, 'olga.officer', signed)).body.type).toBe('/problems/word-of-the-person');
  expect(await read()).toBe(403);
  expect((await invite('konrad.counsellor')).status).toBe(201);
  expect((await say(true, 'konrad.counsellor', {})).status).toBe(201);
  expect(await read()).toBe(200);
  await say(false);
  expect(await intake.alert('AL-15', file)).toMatchObject({
    reasons: ['CN-06'],
    audience: [{ role: 'officer' }, { role: 'monitor' }],
  });
});

test('everything about a person is exported to carry and to read, in each file that is named, with who looked', async () => {
  const first = await registered();
  born -= 1; // the same person again
  const second = await registered();
  await intake.get('olga.officer', `/api/returns/${first.caseRef}/identity?purpose=support`);
  // However much there is: more than one answer of another service holds, and a case system that read for years since.
  const reviews = Array.from({ length: 1_100 }, (_, version) => ({ version }));
  Object.assign(intake.countryRisk.neighbour, { reviews });
  Object.assign(intake.partner.neighbour, { support: reviews, findings: [{ what: 'follow-up' }] });
  await intake.outside.query(
    `INSERT INTO audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
     SELECT guard_now() + interval '1 hour', 'return.read-identity', 'machine', 'authority-north', '{officer}', $1, '{"purpose":"safeguard-review"}'
       FROM generate_series(1, 5100)`,
    [first.caseRef],
  );
  const portable = await intake.get('dina.dpo', `/api/returns/${second.caseRef}/subject-export?also=${first.caseRef}`);
  expect([portable.status, portable.headers['cache-control']]).toEqual([200, 'no-store']);
  const { files } = portable.body;
  expect(files.map((file: { case: { caseRef: string } }) => file.case.caseRef)).toEqual([second.caseRef, first.caseRef]);
  expect(files[1]).toMatchObject({
    identity: [{ identity: { names } }],
    accesses: expect.arrayContaining([expect.objectContaining({ purpose: 'support', organisation: 'authority-north' })]),
  });
  expect(files[1].accesses.filter(({ purpose }: { purpose: string }) => purpose === 'safeguard-review')).toHaveLength(5_100);
  expect(files[1]).toMatchObject({ reviews, support: reviews, afterReturn: [{ what: 'follow-up' }], leftOut: [] });
  expect(files[1].history.map(({ kind }: { kind: string }) => kind)).toContain('submit');
  const page = await intake.get('dina.dpo', `/api/returns/${second.caseRef}/subject-export/page`);
  expect(page.headers['content-type']).toMatch(/^text\/html/);
  expect(page.text).toContain('Invented Person');
  expect((await intake.get('dora.dpo', `/api/returns/${second.caseRef}/subject-export`)).status).toBe(404);
  expect((await intake.get('olga.officer', `/api/returns/${second.caseRef}/subject-export`)).status).toBe(403);
});

test('whoever has a like name and was born in the same year gets nothing of another person’s file, nor learns that there is one', async () => {
  const given = (family: string, safeWay: string) => ({
    names: [{ given: 'Maria Elena', family }],
    birthDate: '1999-04-05',
    contact: { address: `${family} street`, safeWay },
  });
  const register = async (identity: object): Promise<string> =>
    (await intake.post('olga.officer', '/api/returns', { persons: [{ identity }] })).body.caseRef;
  const asked = await register(given('Popescu', 'ask for her sister'));
  const other = await register(given('Popesku', 'ask for the baker'));
  const alone = await register({ names: [{ full: 'Nobody Else' }], birthDate: '1931' });
  const path = (caseRef: string, rest = '') => `/api/returns/${caseRef}/subject-export${rest}`;
  const [{ fileRef }] = (await intake.get('olga.officer', `/api/returns/${asked}`)).body.relatedFiles;
  for (const form of ['', '/page']) {
    const { status, text } = await intake.get('dina.dpo', path(asked, form));
    expect([status, text.includes('Popescu street')]).toEqual([200, true]);
    for (const word of ['Popesku', 'baker', other]) expect(text).not.toContain(word);
  }
  // Who answers for it is shown both, to tell them apart by, and adds the other only by naming it.
  const alike = await intake.get('dina.dpo', path(asked, '/others'));
  const shown = (caseRef: string, family: string) => ({
    caseRef,
    persons: [{ personRef: expect.any(String), identity: { names: [{ given: 'Maria Elena', family }], birthDate: '1999-04-05' } }],
  });
  expect([alike.headers['cache-control'], alike.body]).toEqual(['no-store', [shown(asked, 'Popescu'), shown(other, 'Popesku')]]);
  expect((await intake.get('dina.dpo', path(alone, '/others'))).body).toEqual([]);
  const named = (await intake.get('dina.dpo', path(asked, `?also=${other}`))).body.files;
  expect(named.map(({ caseRef }: { caseRef: string }) => caseRef)).toEqual([asked, other]);
  expect(named[0].case.relatedFiles).toMatchObject([{ fileRef, caseRef: other }]);
  expect((await intake.get('dina.dpo', path(asked, `?also=${randomUUID()}`))).status).toBe(404);
  expect((await intake.get('dina.dpo', path(asked, '?also=Popesku'))).status).toBe(422);
  const { rows } = await intake.outside.query(`SELECT DISTINCT action FROM audit_entry WHERE subject = $1 AND actor LIKE '%dina.dpo'`, [
    other,
  ]);
  expect(rows.map(({ action }) => action as string).sort()).toEqual(['person.export', 'return.read', 'return.read-identity']);
});

test('a word in every field of a case, and each is found again in the export and on its page, but of papers taken back', async () => {
  const words: string[] = [];
  /** Stands nowhere else. */
  const word = (where: string): string => {
    const text = `canary of ${where}`;
    words.push(text);
    return text;
  };
  const reasons = (where: string): string => `${word(where)}, as somebody wrote it.`;
  const identity = {
    names: [
      { given: word('given name'), family: word('family name') },
      { kind: 'known-as', full: word('other name') },
    ],
    birthDate: '1951-02-03',
    birthPlace: word('birth place'),
    numbers: [{ kind: 'national-id', number: word('number') }],
    documents: [{ kind: 'passport', number: word('passport') }],
    contact: { emails: ['canary@example.org'], phones: ['+1 555 0177'], address: word('address'), safeWay: word('safe way') },
  };
  words.push('1951-02-03', 'canary@example.org', '+1 555 0177');
  const paper = (where: string) => ({
    ...{
      kind: 'EV-17',
      outcome: 'favourable',
      basis: 'shown',
      issuerRole: 'physician',
      validFrom: intake.clock.now().toISOString().slice(0, 10),
    },
    issuer: { name: word(`issuer ${where}`), organisation: word(`practice ${where}`), registerNumber: word(`register ${where}`) },
    document: word(`paper ${where}`),
  });
  const registration = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', destinationRegion: 'AL-11', yearsAway: 47, lgbti: 'yes' },
    persons: [{ identity }],
    evidence: [paper('taken back')],
    travelWindow: { earliest: '2031-05-06', latest: '2031-05-08' },
    placesOfRisk: [{ place: 'AL-01', reason: word('place of risk') }],
    externalReferences: [{ system: 'files', number: word('file number') }],
    responsible: { team: 'canary-team' },
  });
  expect([registration.status, registration.body.errors]).toEqual([201, undefined]);
  words.push('AL-11', '"lgbti"', '2031-05-06', '"yearsAway":47', 'canary-team');
  const { caseRef, persons } = registration.body;
  const { personRef } = persons[0];
  const path = `/api/returns/${caseRef as string}`;
  const done = async (user: DemoUserName, at: string, body: object): Promise<Record<string, string>> => {
    const { revision } = (await intake.get('olga.officer', path)).body;
    const answer = await intake.post(user, at.startsWith('/') ? at : `${path}/${at}`, body, { revision });
    expect([at, answer.status < 300, answer.body.errors ?? answer.body.detail]).toEqual([at, true, undefined]);
    return answer.body;
  };
  const [{ evidenceId }] = (await intake.get('olga.officer', path)).body.evidence;
  // What was so before is on record too.
  const revised = await intake.send(
    'patch',
    'olga.officer',
    path,
    {
      facts: { yearsAway: 3, lgbti: 'unknown' },
      placesOfRisk: [],
      travelWindow: null,
      act: { document: word('act document'), onBehalfOf: 'ngo-canary' },
    },
    { revision: 1 },
  );
  expect([revised.status, revised.body.errors]).toEqual([200, undefined]);
  await done('olga.officer', `evidence/${evidenceId as string}/retraction`, { reasons: reasons('retraction') });
  await done('olga.officer', 'evidence', { evidence: [paper('on file')] });
  await done('olga.officer', 'consents', {
    personRef,
    code: 'CN-02',
    given: true,
    ...SIGNED,
    interpreter: word('interpreter'),
    textVersion: word('text version'),
  });
  const rita = `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`;
  await done('olga.officer', 'access', { userId: rita, role: 'representative' });
  const ask = { kinds: ['EV-17'], issuerRole: 'physician', persons: [{ personRef, label: word('label') }], email: 'canary@clinic.example' };
  await done('olga.officer', 'evidence-requests', {
    ...ask,
    language: 'en',
    dueOn: new Date(intake.clock.now().getTime() + 864_000_000).toISOString().slice(0, 10),
  });
  words.push('canary@clinic.example', 'ngo-canary');
  const { objectionId } = await done('mona.monitor', 'objections', { grounds: reasons('objection') });
  await done('sara.senior', `/api/objections/${objectionId ?? ''}/resolution`, { outcome: 'dismissed', reasons: reasons('resolution') });
  await done('mona.monitor', 'stop', { reasons: reasons('halt'), document: word('order') });
  await done('sara.senior', 'stop/end', { reasons: reasons('end of the halt') });
  await done('mona.monitor', 'emergency-access', { reasons: reasons('emergency') });
  intake.countryRisk.neighbour.reviews = [{ safeguards: [{ code: 'SG-34', because: word('review') }] }];
  intake.partner.neighbour.support = [{ what: 'question', question: word('question of a partner') }];
  intake.partner.neighbour.findings = [{ what: 'follow-up', rating: word('follow-up') }];

  const exportFor = async (user: DemoUserName) => (await intake.get(user, `${path}/subject-export`)).body.files[0];
  const [ofOfficer, ofRepresentative] = [await exportFor('dina.dpo'), await exportFor('rita.representative')];
  const missing = (text: string): string[] => words.filter((each) => !text.includes(each));
  // Of a paper that was taken back nobody is told what it is called or who issued it: it may be somebody else's.
  const ofAnother = words.filter((each) => each.endsWith('taken back'));
  expect(ofAnother).toHaveLength(4);
  expect(ofOfficer.evidenceTakenBack).toMatchObject([{ evidenceId, kind: 'EV-17', issuerRole: 'physician' }]);
  expect(missing(JSON.stringify(ofOfficer))).toEqual(ofAnother);
  expect(missing(JSON.stringify(ofRepresentative))).toEqual(ofAnother);
  expect(
    Object.keys(ofOfficer).filter((part) => JSON.stringify(ofRepresentative[part]).length < JSON.stringify(ofOfficer[part]).length / 2),
  ).toEqual([]);
  const page = (await intake.get('rita.representative', `${path}/subject-export/page`)).text;
  expect(missing(page.replaceAll('&#34;', '"')).filter((each) => !each.startsWith('"'))).toEqual(ofAnother);
  expect(page).toContain('Reintegration support (SG-34)');
  expect(page).not.toContain('<span lang="en">'); // a field without words
});

test('an export holds every answer of the other services, and is refused where one of them tells the same again and again', async () => {
  const { caseRef } = await registered();
  const exported = async () => (await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export`)).body;
  const many = Array.from({ length: MOST_ON_RECORD + 1 }, (_, number) => ({ number }));
  const [risk, partner] = [intake.countryRisk.neighbour, intake.partner.neighbour];
  Object.assign(risk, { reviews: many });
  Object.assign(partner, { support: many, findings: [] });
  expect((await exported()).files[0]).toMatchObject({ reviews: many, support: many });
  for (const [service, neighbour] of Object.entries({ 'country-risk': risk, 'reintegration-partner': partner })) {
    neighbour.skipsNothing = true;
    expect(await exported()).toMatchObject({ type: '/problems/service-unavailable', status: 503, service });
    neighbour.skipsNothing = false;
  }
  Object.assign(risk, { reviews: [] });
  Object.assign(partner, { support: [] });
});

test('the disclosure check (EV-29) is the data protection officer’s own word, and all they say about a case', async () => {
  const file = await registered();
  const check = (user: DemoUserName) => intake.post(user, `/api/returns/${file.caseRef}/disclosure-check`, { outcome: 'favourable' });
  expect([(await check('olga.officer')).status, (await check('dora.dpo')).status]).toEqual([403, 404]);
  const answer = await check('dina.dpo');
  expect([answer.status, answer.body.evidenceIds]).toEqual([201, [expect.any(String)]]);
  const { rows } = await intake.outside.query(
    `SELECT kind, basis, issuer_role, valid_until - valid_from AS days, issuer_user LIKE '%dina.dpo' AS own FROM evidence WHERE evidence_id = $1`,
    [answer.body.evidenceIds[0]],
  );
  expect(rows).toEqual([{ kind: 'EV-29', basis: 'issued', issuer_role: 'data-protection-officer', days: 30, own: true }]);
  const other = { evidence: [{ kind: 'EV-17', outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom: '2026-01-05' }] };
  expect((await intake.post('dina.dpo', `/api/returns/${file.caseRef}/evidence`, other)).status).toBe(403);
});

test('CN-07: research counts whoever agreed, in fives, and leaves out whoever takes it back from then on', async () => {
  const lessons = (year: number) => intake.get('ana.analyst', `/api/statistics/intake/lessons?year=${String(year)}`);
  const now = intake.clock.now();
  const year = now.getUTCFullYear();
  const files = [];
  for (let index = 0; index < 11; index += 1) {
    const file = await registered();
    const body = { personRef: file.personRef, code: 'CN-07', given: true, ...SIGNED };
    // One of them never said so.
    if (index > 0) expect((await intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, body)).status).toBe(201);
    const ending = { by: 'authority', reasons: 'The plan is given up for the tests.' };
    expect((await intake.act('olga.officer', file, 'withdrawal', ending)).status).toBe(200);
    // Closed, it is withdrawn still; a duplicate is nobody.
    const closing = { reason: index < 6 ? 'withdrawn' : 'duplicate', explanation: ending.reasons };
    if (index > 3) expect((await intake.act('sara.senior', file, 'closing', closing)).status).toBe(200);
    files.push(file);
  }
  expect((await lessons(year)).status).toBe(422);
  await intake.clock.advance({ days: 366 });
  const counted = { returnBasis: 'unknown', destinationCountry: 'unknown', outcome: 'withdrawn', atLeast: 5 };
  expect((await lessons(year)).body).toEqual({ year, items: [counted] });
  const back = { personRef: files[1]?.personRef, code: 'CN-07', given: false };
  expect((await intake.post('olga.officer', `/api/returns/${files[1]?.caseRef ?? ''}/consents`, back)).status).toBe(201);
  expect((await lessons(year)).body.items).toEqual([]);
  await intake.clock.moveTo(now);
});
