import { randomUUID } from 'node:crypto';
import { MAX_EXPORT_ENTRIES } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED } from '@safeguard/testing';
import { ActingIntake } from '../../../test/acting-intake.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

const REASONS = 'A message says that the traffickers wait for her at the station tonight.';
let born = 1960;
const names = [{ full: 'Invented Person' }];
async function registered(): Promise<{ caseRef: string; personRef: string }> {
  const persons = [{ identity: { names, birthDate: String((born += 1)), contact: { phones: ['+1 555 0199'] } } }];
  const { body } = await intake.post('olga.officer', '/api/returns', { persons });
  return { caseRef: body.caseRef, personRef: body.persons[0].personRef };
}

test('emergency access shows only name and contact details, expires, and alerts the responsible people', async () => {
  const contact = { phones: ['+1 555 0199'], safeWay: 'ask for the baker' };
  const identityDocuments = {
    numbers: [{ kind: 'national-id', number: '4711 0815' }],
    documents: [{ kind: 'passport', number: 'X 12345' }],
  };
  const identity = { names, contact, birthDate: '1958-02-03', birthPlace: 'Sometown', inDoubt: true, ...identityDocuments };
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
  // Emergency access does not grant access to the endpoint that needs the person's consent.
  const consented = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/consented-identity`);
  expect([consented.status, consented.body.type]).toEqual([403, '/problems/not-consented']);
  expect((await intake.alert('AL-30', file))['audience']).toContainEqual({ role: 'dpo', organisation: 'authority-north' });
  await intake.clock.advance({ minutes: 31 });
  expect((await intake.get('mona.monitor', path)).body.type).toBe('/problems/emergency-over');
});

test('an account gets emergency access to at most five cases a day, even with concurrent requests', async () => {
  const files = await Promise.all(Array.from({ length: 7 }, registered));
  const open = ({ caseRef }: { caseRef: string }) =>
    intake.post('milan.monitor', `/api/returns/${caseRef}/emergency-access`, { reasons: REASONS });
  const answers = await Promise.all(files.map(open));
  expect(answers.map(({ status }) => status).sort()).toEqual([201, 201, 201, 201, 201, 409, 409]);
  expect(answers.find(({ status }) => status === 409)?.body.type).toBe('/problems/too-many-emergencies');
  const again = files[answers.findIndex(({ status }) => status === 201)];
  expect(again && (await open(again)).status).toBe(201);
});

test('CN-06: a monitor sees the identity as long as the person consents', async () => {
  const file = await registered();
  const read = async () => (await intake.get('mona.monitor', `/api/returns/${file.caseRef}/consented-identity`)).status;
  const recordConsent = (given: boolean, user: DemoUserName = 'olga.officer', signed: object = SIGNED) =>
    intake.post(user, `/api/returns/${file.caseRef}/consents`, {
      personRef: file.personRef,
      code: 'CN-06',
      given,
      language: 'sq',
      ...signed,
    });
  expect(await read()).toBe(403);
  // The consent must be the person's and name the signed document. An officer's own statement is not consent.
  for (const signed of [{}, { whose: 'officer', document: 'form 12' }, { whose: 'person', document: ' ' }])
    expect((await recordConsent(true, 'olga.officer', signed)).status).toBe(422);
  await recordConsent(true);
  expect(await read()).toBe(200);
  expect((await recordConsent(false, 'olga.officer', {})).status).toBe(201);
  expect(await read()).toBe(403);
  // After a refusal, consent recorded by an officer grants no access, whether dated at the refusal or later. This holds even if the officer
  // invites themselves as counsellor.
  const invite = (user: DemoUserName) => {
    const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`, role: 'counsellor' };
    return intake.act('olga.officer', file, 'access', access, {});
  };
  await invite('olga.officer');
  const [{ at }] = (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.consents;
  for (const signed of [SIGNED, { ...SIGNED, happenedAt: new Date(at as string).toISOString() }])
    expect((await recordConsent(true, 'olga.officer', signed)).body.type).toBe('/problems/word-of-the-person');
  expect(await read()).toBe(403);
  expect((await invite('konrad.counsellor')).status).toBe(201);
  expect((await recordConsent(true, 'konrad.counsellor', {})).status).toBe(201);
  expect(await read()).toBe(200);
  await recordConsent(false);
  expect(await intake.alert('AL-15', file)).toMatchObject({
    reasons: ['CN-06'],
    audience: [{ role: 'officer' }, { role: 'monitor' }],
  });
});

test('a subject export holds all data of each named case, with its access log, as JSON and as a readable page', async () => {
  const first = await registered();
  born -= 1; // Registers the same person again.
  const second = await registered();
  await intake.get('olga.officer', `/api/returns/${first.caseRef}/identity?purpose=support`);
  // The export is complete even with more reviews than one response holds, and with years of reads by a case system.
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

test('a subject export neither includes nor reveals the case of a person with a similar name and the same birth year', async () => {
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
    for (const marker of ['Popesku', 'baker', other]) expect(text).not.toContain(marker);
  }
  // The data protection officer sees both identities to tell them apart, and must name the other case to include it.
  const alike = await intake.get('dina.dpo', path(asked, '/others'));
  const shown = (caseRef: string, family: string) => ({
    caseRef,
    persons: [
      { personRef: expect.any(String), isRemoved: false, identity: { names: [{ given: 'Maria Elena', family }], birthDate: '1999-04-05' } },
    ],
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

test('every text field of a case appears in the export and on the export page, except the texts of retracted evidence', async () => {
  const markers: string[] = [];
  /** Returns a marker text that appears nowhere else. */
  const marker = (where: string): string => {
    const text = `canary of ${where}`;
    markers.push(text);
    return text;
  };
  const reasons = (where: string): string => `${marker(where)}, as somebody wrote it.`;
  const identity = {
    names: [
      { given: marker('given name'), family: marker('family name') },
      { kind: 'known-as', full: marker('other name') },
    ],
    birthDate: '1951-02-03',
    birthPlace: marker('birth place'),
    numbers: [{ kind: 'national-id', number: marker('number') }],
    documents: [{ kind: 'passport', number: marker('passport') }],
    contact: { emails: ['canary@example.org'], phones: ['+1 555 0177'], address: marker('address'), safeWay: marker('safe way') },
  };
  markers.push('1951-02-03', 'canary@example.org', '+1 555 0177');
  const evidenceRecord = (where: string) => ({
    ...{
      kind: 'EV-17',
      outcome: 'favourable',
      basis: 'shown',
      issuerRole: 'physician',
      validFrom: intake.clock.now().toISOString().slice(0, 10),
    },
    issuer: { name: marker(`issuer ${where}`), organisation: marker(`practice ${where}`), registerNumber: marker(`register ${where}`) },
    document: marker(`paper ${where}`),
  });
  const registration = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', destinationRegion: 'AL-11', yearsAway: 47, lgbti: 'yes' },
    persons: [{ identity }],
    evidence: [evidenceRecord('taken back')],
    travelWindow: { earliest: '2031-05-06', latest: '2031-05-08' },
    placesOfRisk: [{ place: 'AL-01', reason: marker('place of risk') }],
    externalReferences: [{ system: 'files', number: marker('file number') }],
    responsible: { team: 'canary-team' },
  });
  expect([registration.status, registration.body.errors]).toEqual([201, undefined]);
  markers.push('AL-11', '"lgbti"', '2031-05-06', '"yearsAway":47', 'canary-team');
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
  // Earlier values are exported too.
  const revised = await intake.send(
    'patch',
    'olga.officer',
    path,
    {
      facts: { yearsAway: 3, lgbti: 'unknown' },
      placesOfRisk: [],
      travelWindow: null,
      act: { document: marker('act document'), onBehalfOf: 'ngo-canary' },
    },
    { revision: 1 },
  );
  expect([revised.status, revised.body.errors]).toEqual([200, undefined]);
  await done('olga.officer', `evidence/${evidenceId as string}/retraction`, { reasons: reasons('retraction') });
  await done('olga.officer', 'evidence', { evidence: [evidenceRecord('on file')] });
  await done('olga.officer', 'consents', {
    personRef,
    code: 'CN-02',
    given: true,
    ...SIGNED,
    interpreter: marker('interpreter'),
    textVersion: marker('text version'),
  });
  const rita = `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`;
  await done('olga.officer', 'access', { userId: rita, role: 'representative' });
  const ask = {
    kinds: ['EV-17'],
    issuerRole: 'physician',
    persons: [{ personRef, label: marker('label') }],
    email: 'canary@clinic.example',
  };
  await done('olga.officer', 'evidence-requests', {
    ...ask,
    language: 'en',
    dueOn: new Date(intake.clock.now().getTime() + 864_000_000).toISOString().slice(0, 10),
  });
  markers.push('canary@clinic.example', 'ngo-canary');
  const { objectionId } = await done('mona.monitor', 'objections', { grounds: reasons('objection') });
  await done('sara.senior', `/api/objections/${objectionId ?? ''}/resolution`, { outcome: 'dismissed', reasons: reasons('resolution') });
  await done('mona.monitor', 'stop', { reasons: reasons('halt'), document: marker('order') });
  await done('sara.senior', 'stop/end', { reasons: reasons('end of the halt') });
  await done('mona.monitor', 'emergency-access', { reasons: reasons('emergency') });
  intake.countryRisk.neighbour.reviews = [{ safeguards: [{ code: 'SG-34', because: marker('review') }] }];
  intake.partner.neighbour.support = [{ what: 'question', question: marker('question of a partner') }];
  intake.partner.neighbour.findings = [{ what: 'follow-up', rating: marker('follow-up') }];

  const exportFor = async (user: DemoUserName) => (await intake.get(user, `${path}/subject-export`)).body.files[0];
  const [ofOfficer, ofRepresentative] = [await exportFor('dina.dpo'), await exportFor('rita.representative')];
  const missing = (text: string): string[] => markers.filter((each) => !text.includes(each));
  // The reference and issuer of retracted evidence are left out, because it may concern another person.
  const ofAnother = markers.filter((each) => each.endsWith('taken back'));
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
  expect(page).not.toContain('<span lang="en">'); // This markup would indicate a field without a label.
});

test('an export holds every page from the other services', async () => {
  const { caseRef } = await registered();
  const exported = async () => (await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export`)).body;
  const many = Array.from({ length: MAX_EXPORT_ENTRIES + 1 }, (_, number) => ({ number }));
  const [risk, partner] = [intake.countryRisk.neighbour, intake.partner.neighbour];
  Object.assign(risk, { reviews: many });
  Object.assign(partner, { support: many, findings: [] });
  expect((await exported()).files[0]).toMatchObject({ reviews: many, support: many });
  Object.assign(risk, { reviews: [] });
  Object.assign(partner, { support: [] });
});

test('only the data protection officer issues the disclosure check (EV-29), and may file no other evidence', async () => {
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

test('CN-07: research counts consenting persons in multiples of five, and drops those who withdraw', async () => {
  const lessons = (year: number) => intake.get('ana.analyst', `/api/statistics/intake/lessons?year=${String(year)}`);
  const now = intake.clock.now();
  const year = now.getUTCFullYear();
  const files = [];
  for (let index = 0; index < 11; index += 1) {
    const file = await registered();
    const body = { personRef: file.personRef, code: 'CN-07', given: true, ...SIGNED };
    // The first person never consented.
    if (index > 0) expect((await intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, body)).status).toBe(201);
    const ending = { by: 'authority', reasons: 'The plan is given up for the tests.' };
    expect((await intake.act('olga.officer', file, 'withdrawal', ending)).status).toBe(200);
    // A withdrawn case still counts as withdrawn once closed. A duplicate does not count.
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
