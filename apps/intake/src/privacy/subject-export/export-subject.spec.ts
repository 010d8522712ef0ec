import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED } from '@safeguard/testing';
import request from 'supertest';
import { ActingIntake } from '../../../test/acting-intake.js';
import { dayFromNow } from '../../../test/case-file.js';
import { pdf } from '../../../test/file-services.js';
import { ReturnViewService } from '../../casework/returns/return-view.service.js';

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

const personOf = (name: string, born: string) => ({
  names: [{ given: name, family: `${name}-family` }],
  birthDate: born,
  documents: [{ kind: 'passport', number: `${name}-passport` }],
  contact: { address: `${name} street`, safeWay: `ask ${name}’s sister` },
});
const evidenceOf = (name: string, more: object = {}) => ({
  ...{ kind: 'EV-17', outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom: dayFromNow(0) },
  issuer: { name: `${name}’s physician`, organisation: 'A practice' },
  ...more,
});
const invite = async (caseRef: string, ...users: DemoUserName[]): Promise<void> => {
  for (const user of users) {
    const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`, role: user.split('.')[1] };
    expect((await intake.act('olga.officer', { caseRef }, 'access', access, {})).status).toBe(201);
  }
};
const textAt = async (user: DemoUserName, path: string): Promise<string> => {
  const { status, text } = await intake.get(user, `/api/returns/${path}`);
  expect([path, status]).toEqual([path, 200]);
  return text;
};
const scan = async (caseRef: string, name: string, evidence: string | undefined): Promise<void> => {
  await request(intake.app.getHttpServer())
    .post(`/api/returns/${caseRef}/files`)
    .query({ evidence })
    .set({ authorization: `Bearer ${await intake.issuer.token('olga.officer')}`, 'content-disposition': `attachment; filename="${name}"` })
    .type('application/pdf')
    .send(pdf(name))
    .expect(201);
};

test("the next principal's representatives can neither read nor export the data of a person entered by mistake", async () => {
  const registration = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', lgbti: 'yes' },
    persons: [{ identity: personOf('Berta', '1971-02-03') }],
    placesOfRisk: [{ place: 'AL-11', reason: 'Berta’s uncle lives there' }],
    externalReferences: [{ system: 'asylum', number: 'Berta-1971' }],
    evidence: [evidenceOf('Berta'), evidenceOf('Berta', { outcome: 'adverse' })],
  });
  expect([registration.status, registration.body.errors]).toEqual([201, undefined]);
  const { caseRef, persons } = registration.body as { caseRef: string; persons: { personRef: string }[] };
  const consent = { personRef: persons[0]?.personRef, code: 'CN-07', given: true, textVersion: 'Berta-text', ...SIGNED };
  expect((await intake.post('olga.officer', `/api/returns/${caseRef}/consents`, consent)).status).toBe(201);
  await intake.clock.advance({ minutes: 1 });
  const replaced = await intake.send(
    'patch',
    'sara.senior',
    `/api/returns/${caseRef}`,
    { persons: [{ identity: personOf('Anna', '1992-05-06') }] },
    { revision: 1 },
  );
  expect([replaced.status, replaced.body.errors]).toEqual([200, undefined]);
  await invite(caseRef, 'rita.representative', 'gabor.guardian', 'konrad.counsellor');

  const identity = `${caseRef}/identity?purpose=support`;
  for (const user of ['rita.representative', 'gabor.guardian', 'konrad.counsellor'] as const) {
    const seen = await textAt(user, identity);
    expect({ user, seen: [seen.includes('Anna street'), /Berta|lgbti/.test(seen)] }).toEqual({ user, seen: [true, false] });
  }
  // The authority is responsible for entering the wrong person, so it still sees that person's data.
  expect(await textAt('olga.officer', identity)).toMatch(/Berta street/);
  for (const user of ['rita.representative', 'dina.dpo'] as const) {
    const taken = await textAt(user, `${caseRef}/subject-export`);
    expect(taken).toContain('Anna street');
    expect(taken).not.toMatch(/Berta|lgbti|EV-17|AL-11/);
    expect(taken).not.toContain(persons[0]?.personRef);
  }
  const places = { placesOfRisk: [{ place: 'AL-11' }, { place: 'AL-02', reason: 'Anna’s recruiter' }] };
  expect((await intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, places, { revision: 2 })).status).toBe(200);
  expect(JSON.parse(await textAt('dina.dpo', `${caseRef}/subject-export`)).files[0]).toMatchObject({
    case: { excludedPlaces: ['AL-02'] },
    revisions: [{ excludedPlaces: [] }, { excludedPlaces: ['AL-02'] }],
  });
  const former = `/api/returns/${caseRef}/subject-export?persons=${persons[0]?.personRef ?? ''}`;
  expect((await intake.get('rita.representative', former)).status).toBe(404);

  // The database enforces this for any query.
  const client = await intake.connectionsOf('law-firm');
  const as = { 'app.user_id': `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`, 'app.roles': 'representative' };
  for (const [setting, value] of Object.entries(as)) await client.query('SELECT set_config($1, $2, false)', [setting, value]);
  const { rows } = await client.query(
    'SELECT i.person_ref FROM person_identity i JOIN planned_return p USING (return_id) WHERE p.case_ref = $1',
    [caseRef],
  );
  expect(rows).toEqual([{ person_ref: replaced.body.persons[0].personRef }]);
});

test('each family member gets only their own data, and no export is made until its subject is named', async () => {
  const registration = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', debtOutstanding: 'yes' },
    persons: [
      { key: 'she', identity: personOf('Carla', '1981-02-03') },
      { key: 'he', role: 'accompanying', relation: 'spouse', identity: personOf('Dario', '1979-02-03') },
    ],
    placesOfRisk: [{ place: 'AL-11', reason: 'Carla’s uncle lives there' }],
    evidence: [evidenceOf('Carla', { persons: ['she'] }), evidenceOf('Dario', { persons: ['he'] })],
  });
  expect([registration.status, registration.body.errors]).toEqual([201, undefined]);
  const { caseRef, persons } = registration.body as { caseRef: string; persons: { personRef: string; key: string }[] };
  const [she = '', companion = ''] = ['she', 'he'].map((key) => persons.find((person) => person.key === key)?.personRef);
  for (const personRef of [she, companion]) {
    const consent = { personRef, code: 'CN-07', given: true, ...SIGNED };
    expect((await intake.post('olga.officer', `/api/returns/${caseRef}/consents`, consent)).status).toBe(201);
  }
  const acts = [
    ['evidence', { evidence: [evidenceOf('Dario', { persons: [companion] })], act: { reasons: 'Dario has hepatitis' } }, 1],
    ['rechecks', { kind: 'fitness', outcome: 'fails', personRef: companion, document: 'Dario’s hospital letter' }, 2],
    ['evidence', { evidence: [evidenceOf('Carla', { persons: [she] })], act: { reasons: 'Carla has recovered' } }, 2],
    ['rechecks', { kind: 'fitness', outcome: 'fails', personRef: she, document: 'Carla’s hospital letter' }, 3],
    ['consents', { personRef: companion, code: 'CN-07', given: false, ...SIGNED }, 3],
  ] as const;
  for (const [act, body, revision] of acts) {
    const { status, body: answer } = await intake.act('olga.officer', { caseRef }, act, body, { revision });
    expect([status < 300, answer.errors]).toEqual([true, undefined]);
  }
  const unnamed = await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export`);
  expect([unnamed.status, unnamed.body.errors]).toEqual([422, [expect.objectContaining({ pointer: '?persons', rule: 'one-of-several' })]]);
  expect((await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export?persons=${she},${companion}`)).status).toBe(422);
  const compared = (await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export/others`)).body;
  expect(compared).toMatchObject([{ caseRef, persons: [{ personRef: she }, { personRef: companion }] }]);

  const subjectExport = await textAt('dina.dpo', `${caseRef}/subject-export?persons=${she}`);
  expect([
    /Carla street.*Carla’s uncle/.test(subjectExport),
    subjectExport.includes('Carla’s physician'),
    /Dario/.test(subjectExport),
    subjectExport.includes(companion),
  ]).toEqual([...[true, true, false, false]]);
  expect(subjectExport).toContain('Carla has recovered');
  const ofBoth = { evidence: [evidenceOf('Both', { persons: [she, companion] })], act: { reasons: 'Carla was there too' } };
  expect((await intake.act('olga.officer', { caseRef }, 'evidence', ofBoth, { revision: 3 })).status).toBe(201);
  const { evidence } = JSON.parse(await textAt('olga.officer', caseRef)) as { evidence: { evidenceId: string; persons: string[] }[] };
  for (const [name, whose] of [
    ['passport.pdf', companion],
    ['Carla-and-him.pdf', companion],
    ['Carla-and-him.pdf', she],
  ] as const)
    await scan(caseRef, name, evidence.find((each) => each.persons.join() === whose)?.evidenceId);
  const his = await textAt('dina.dpo', `${caseRef}/subject-export?persons=${companion}`);
  expect(his).toContain('passport.pdf');
  expect([his.includes('Dario street'), /Carla|AL-11|debtOutstanding/.test(his), his.includes(she)]).toEqual([true, false, false]);
  expect(JSON.parse(his).files[0].case).toMatchObject({
    consents: [{ personRef: companion }],
    evidence: [{ persons: [companion] }, { persons: [companion] }],
  });
  expect(await textAt('dina.dpo', `${caseRef}/subject-export/page?persons=${companion}&language=en`)).toContain(
    'other people on this return',
  );
  const { consents, history } = JSON.parse(his).files[0];
  expect(consents).toHaveLength(2);
  expect(history).toHaveLength(4);
  for (const words of ['Dario has hepatitis', 'Dario’s hospital letter']) expect(his).toContain(words);

  // A retracted record may have been the principal's. The companion's record does not restart when the principal is replaced.
  const records = (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body.evidence as { evidenceId: string; revision: number }[];
  const wrong = records.find(({ revision }) => revision === 2)?.evidenceId ?? '';
  const why = { reasons: 'It is Carla who has it' };
  expect((await intake.act('sara.senior', { caseRef }, `evidence/${wrong}/retraction`, why, { revision: 4 })).status).toBe(201);
  expect(await textAt('dina.dpo', `${caseRef}/subject-export?persons=${she}`)).not.toContain(why.reasons);
  await intake.clock.advance({ minutes: 1 });
  const others = [{ identity: personOf('Greta', '1990-05-06') }, { personRef: companion, role: 'accompanying', relation: 'spouse' }];
  expect((await intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, { persons: others }, { revision: 5 })).status).toBe(200);
  const later = await textAt('dina.dpo', `${caseRef}/subject-export?persons=${companion}`);
  expect([/Carla|Greta|hepatitis/.test(later), later.includes('Dario’s hospital letter')]).toEqual([false, true]);
  expect(JSON.parse(later).files[0]).toMatchObject({
    case: { evidence: [{ persons: [companion] }] },
    evidenceTakenBack: [{ evidenceId: wrong }],
  });
});

test('a companion gets a scan whose record was retracted and recreated, unless that record was about somebody else', async () => {
  const both = [
    { role: 'principal', ageBand: '30-59' },
    { role: 'accompanying', relation: 'spouse', ageBand: '30-59' },
  ];
  const { caseRef, persons } = (await intake.post('olga.officer', '/api/returns', { persons: both })).body;
  const [she = '', companion = ''] = (persons as { personRef: string }[]).map(({ personRef }) => personRef);
  const record = async (name: string, whose: string) => {
    const { body } = await intake.act('olga.officer', { caseRef }, 'evidence', { evidence: [evidenceOf('A', { persons: [whose] })] }, {});
    await scan(caseRef, name, body.evidenceIds[0]);
    return body;
  };
  for (const [name, first] of Object.entries({ 'his.pdf': companion, 'both.pdf': she })) {
    const { evidenceIds, revision } = await record(name, first);
    const why = { reasons: 'The date was mistyped.' };
    expect((await intake.act('sara.senior', { caseRef }, `evidence/${evidenceIds[0]}/retraction`, why, { revision })).status).toBe(201);
    await record(name, companion);
  }
  expect((await textAt('dina.dpo', `${caseRef}/subject-export?persons=${companion}`)).match(/\w+\.pdf/g)).toEqual(['his.pdf']);
});

test("the principal's history omits findings about a companion", async () => {
  const child = { role: 'accompanying', relation: 'child', ageBand: '0-11', bestInterestsOutcome: 'against-return' };
  const { body } = await intake.post('olga.officer', '/api/returns', { persons: [{ role: 'principal', ageBand: '21-29' }, child] });
  expect(body.errors).toBeUndefined();
  await invite(body.caseRef, 'gabor.guardian');
  const facts = { bestInterestsOutcome: 'against-return' };
  await intake.send('patch', 'gabor.guardian', `/api/returns/${body.caseRef}`, { facts }, { revision: 1 });
  expect(await textAt('olga.officer', `${body.caseRef}/timeline`)).toContain('bestInterestsOutcome:');
  expect(await textAt('dina.dpo', `${body.caseRef}/subject-export?persons=${body.persons[0].personRef}`)).not.toContain(
    'bestInterestsOutcome:',
  );
});

test("the export omits the other members of the person's group and the state of their returns", async () => {
  const register = async (party: object) => (await intake.post('olga.officer', '/api/returns', { party })).body.caseRef as string;
  const other = await register({ kind: 'companions' });
  const { partyId } = (await intake.get('olga.officer', `/api/returns/${other}`)).body.party;
  const caseRef = await register({ partyId });
  const taken = await textAt('dina.dpo', `${caseRef}/subject-export`);
  expect(taken).not.toContain(other);
  expect(JSON.parse(taken).files[0].case.party).toMatchObject({ kind: 'companions', members: [{ caseRef }] });
});

test("the export omits why a journey was changed or cancelled, because that is recorded on every traveller's case", async () => {
  const day = dayFromNow(21);
  const register = async () => {
    const planned = { facts: { destinationCountry: 'AL' }, travelWindow: { earliest: day, latest: day } };
    return (await intake.post('olga.officer', '/api/returns', planned)).body.caseRef as string;
  };
  const [subjectExport, his] = [await register(), await register()];
  await invite(his, 'rita.representative');
  const leg = {
    ...{ from: 'VIE', fromCountry: 'AT', departsLocal: `${day}T08:00`, departsZone: 'Europe/Vienna', carrier: 'XX 1' },
    ...{ to: 'TIA', toCountry: 'AL', arrivesLocal: `${day}T10:00`, arrivesZone: 'Europe/Tirane' },
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  };
  const { body } = await intake.post('olga.officer', '/api/journeys', { legs: [leg], returns: [subjectExport, his] });
  expect(body).toMatchObject({ version: 1 });
  expect(JSON.parse(await textAt('dina.dpo', `${his}/subject-export`)).files[0].leftOut).toEqual([]);
  const path = `/api/journeys/${body.journeyId}`;
  await intake.send('patch', 'olga.officer', path, { reason: 'Hana fears him' }, { revision: 1 });
  await intake.send('delete', 'olga.officer', path, { reason: 'Hana flies on Friday' }, { revision: 2 });
  expect(await textAt('olga.officer', `${his}/timeline`)).toMatch(/Hana fears him.*Hana flies on Friday/);
  expect(await textAt('rita.representative', `${his}/timeline`)).not.toContain('Hana');
  for (const user of ['rita.representative', 'dina.dpo'] as const) {
    const taken = await textAt(user, `${his}/subject-export`);
    expect(taken).not.toContain('Hana');
    expect(JSON.parse(taken).files[0].leftOut).toEqual([expect.stringContaining('why a journey')]);
  }
  expect(await textAt('dina.dpo', `${his}/subject-export/page?language=en`)).toContain('why a journey was changed');
});

test('the export includes the name first registered, because it is still stored', async () => {
  const called = (full: string) => ({ persons: [{ role: 'principal', identity: { names: [{ full }], birthDate: '1999-01-01' } }] });
  const { caseRef } = (await intake.post('olga.officer', '/api/returns', called('Leena Invented'))).body;
  expect((await intake.send('patch', 'olga.officer', `/api/returns/${caseRef}`, called('Lina Invented'), { revision: 1 })).status).toBe(
    200,
  );
  const [file] = JSON.parse(await textAt('dina.dpo', `${caseRef}/subject-export`)).files;
  expect(file.beforeCorrection).toMatchObject({ names: [{ full: 'Leena Invented' }] });
});

test('the export includes a passport that a correction removed', async () => {
  const identity = { names: [{ full: 'Renewed Passport' }], birthDate: '1998-01-01' };
  const holding = (number: string) => ({
    persons: [{ role: 'principal', identity: { ...identity, documents: [{ kind: 'passport', number }] } }],
  });
  const { caseRef } = (await intake.post('olga.officer', '/api/returns', holding('OLD 1234'))).body;
  await intake.send('patch', 'olga.officer', `/api/returns/${caseRef}`, holding('NEW 5678'), { revision: 1 });
  const [file] = JSON.parse(await textAt('dina.dpo', `${caseRef}/subject-export`)).files;
  expect(file.beforeCorrection).toEqual({ numbers: [{ kind: 'passport', number: 'OLD 1234' }] });
});

test("a draft's export omits a companion's evidence", async () => {
  const { body: draft } = await intake.post('olga.officer', '/api/returns', {
    draft: true,
    persons: [
      { key: 'she', identity: personOf('Elira', '1983-02-03') },
      { key: 'he', role: 'accompanying', identity: personOf('Fatos', '1977-02-03') },
    ],
    evidence: [evidenceOf('Elira', { persons: ['she'] }), evidenceOf('Fatos', { persons: ['he'] }), evidenceOf('Everybody')],
  });
  const taken = await textAt('dina.dpo', `${draft.caseRef as string}/subject-export`);
  expect(taken).toMatch(/Elira’s physician.*Everybody’s physician/);
  expect(taken).not.toMatch(/Fatos/);
});

test('the data protection officer exports a removed person, who learns nothing of the others or their travel', async () => {
  const { body } = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', debtOutstanding: 'yes' },
    travelWindow: { earliest: dayFromNow(20), latest: dayFromNow(20) },
    persons: [
      { key: 'stays', identity: personOf('Hana', '1983-02-03') },
      { key: 'leaves', role: 'accompanying', relation: 'spouse', identity: personOf('Ilir', '1977-02-03') },
    ],
    evidence: [evidenceOf('Hana', { persons: ['stays'] }), evidenceOf('Ilir', { persons: ['leaves'] })],
  });
  const { caseRef, persons } = body as { caseRef: string; persons: { personRef: string; key: string }[] };
  const [stays = '', leaves = ''] = ['stays', 'leaves'].map((key) => persons.find((person) => person.key === key)?.personRef);
  await intake.clock.advance({ minutes: 1 });
  const alone = { persons: [{ personRef: stays, role: 'principal' }] };
  expect((await intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, alone, { revision: 1 })).status).toBe(200);
  await intake.clock.advance({ minutes: 1 });
  await invite(caseRef, 'rita.representative');
  await textAt('rita.representative', `${caseRef}/identity?purpose=support`);

  const path = `${caseRef}/subject-export`;
  expect(JSON.parse(await textAt('dina.dpo', `${path}/others`))[0].persons).toMatchObject([
    { personRef: stays, isRemoved: false },
    { personRef: leaves, isRemoved: true },
  ]);
  const exported = await textAt('dina.dpo', `${path}?persons=${leaves}`);
  expect(exported).toMatch(/Ilir street/);
  expect(JSON.parse(exported).files[0].case.evidence).toMatchObject([{ persons: [leaves] }]);
  expect(exported).not.toMatch(/Hana|debtOutstanding|travelWindow|law-firm/);
  expect(await textAt('dina.dpo', `${path}/page?persons=${leaves}&language=en`)).toContain('Ilir street');
  expect(await textAt('dina.dpo', path)).not.toContain('Ilir');
  expect((await intake.get('dina.dpo', `/api/returns/${path}?persons=${stays},${leaves}`)).status).toBe(422);
  expect(await textAt('rita.representative', `${path}/others`)).toBe('[]');
  expect((await intake.get('rita.representative', `/api/returns/${path}?persons=${leaves}`)).status).toBe(404);
});

test('a person who is replaced during the export gets no data of the next person', async () => {
  const { caseRef } = (await intake.post('olga.officer', '/api/returns', { persons: [{ identity: personOf('Dora', '1973-02-03') }] })).body;
  const views = intake.app.get(ReturnViewService);
  const get = views.get.bind(views);
  views.get = async (...asked) => {
    views.get = get;
    const next = {
      persons: [{ identity: personOf('Edita', '1994-05-06') }],
      placesOfRisk: [{ place: 'AL-02', reason: 'Edita’s recruiter' }],
    };
    await intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, next, { revision: 1 });
    return get(...asked);
  };
  const { status, text } = await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export`);
  expect([status, text.includes('Edita')]).toEqual([412, false]);
});
