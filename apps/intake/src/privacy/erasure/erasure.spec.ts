import { createDecipheriv, randomUUID } from 'node:crypto';
import { AttentionRaised, ConcernRaised, FollowUpRecorded, messageOf } from '@safeguard/contracts';
import { DEMO_USERS } from '@safeguard/identity';
import type { DemoUserName } from '@safeguard/identity';
import { Portions } from '@safeguard/platform';
import { baselineEvidence, dumpOf, until, untilWaitingForLock } from '@safeguard/testing';
import pg from 'pg';
import { ActingIntake } from '../../../test/acting-intake.js';
import { act, actAs, dayFromNow, OLGA, revise, SARA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { DueService } from '../../case/due/due.service.js';
import { keyCommitment } from '../../vault/identity-vault/case-keys.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { KeyStore } from '../../vault/key-store/key-store.service.js';
import { RestoredKeys } from '../../vault/key-store/restored-keys.service.js';
import { ErasureService } from './erasure.service.js';
import { ErasureWorker } from './erasure.worker.js';
import { RetentionClock } from '../../vault/key-store/retention-clock.service.js';

let intake: ActingIntake;
let erasures: ErasureService;
beforeAll(async () => {
  intake = await ActingIntake.start();
  erasures = intake.app.get(ErasureService);
  // The tests act between a closing and its erasure, so the worker must not run first.
  await intake.app.get(ErasureWorker).onModuleDestroy();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

/** Plans retention, which the service does once an hour, and carries out the due erasures. */
const eraseDue = async (): Promise<void> => {
  await erasures.planRetention();
  await erasures.eraseDue(new Portions());
};
/** Runs what the worker runs at start-up, and then once an hour. */
const nextHour = () => new ErasureWorker(erasures, intake.app.get(RetentionClock)).runDue();

const DPO: DemoUserName = 'dina.dpo';
const REASONS = 'The person asked for it, and no claim is pending any more.';
let born = 1950;

async function registered(facts: object = {}, series = 'V'): Promise<CaseFile> {
  const response = await intake.post('olga.officer', '/api/returns', {
    facts: { lgbti: 'yes', ...facts },
    persons: [{ identity: { names: [{ full: 'Canary Voltolini' }], birthDate: String((born += 1)) } }],
    externalReferences: [{ system: 'own', number: `${series}-${String(born)}` }],
  });
  expect([response.status, response.body.errors]).toEqual([201, undefined]);
  const { caseRef } = response.body;
  const { rows } = await intake.outside.query<{ return_id: string }>('SELECT return_id FROM planned_return WHERE case_ref = $1', [caseRef]);
  return { returnId: rows[0]!.return_id, caseRef, reviewId: '', confirmationId: '', organisation: 'authority-north' };
}
async function closed(file: CaseFile, dated: { readonly happenedAt?: string; readonly document?: string } = {}): Promise<CaseFile> {
  const response = await intake.act('sara.senior', file, 'closing', {
    ...dated,
    reason: 'registered-in-error',
    explanation: 'Registered under the wrong person.',
  });
  expect([response.status, response.body.state]).toEqual([200, 'closed']);
  return file;
}
/** Tries every key and label on every value that looks encrypted. */
function decryptAll(dump: string, keys: readonly Buffer[], places: readonly string[]): string[] {
  const sealed = [...dump.matchAll(/\\x(01[0-9a-f]{58,})/g)].map(([, hex = '']) => Buffer.from(hex, 'hex'));
  return sealed.flatMap((bytes) =>
    keys.flatMap((key) =>
      places.flatMap((place) => {
        const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(1, 13))
          .setAAD(Buffer.from(place))
          .setAuthTag(bytes.subarray(-16));
        try {
          return Buffer.concat([decipher.update(bytes.subarray(13, -16)), decipher.final()]).toString();
        } catch {
          return [];
        }
      }),
    ),
  );
}
const partsOf = (bytes: Buffer): Buffer[] => [0, 32, 64].flatMap((from) => (from < bytes.length ? [bytes.subarray(from, from + 32)] : []));
/** Returns the cases' encryption keys, followed by their persons' keys. */
const keysOf = async (...files: CaseFile[]): Promise<Buffer[]> => {
  const ids = files.map(({ returnId }) => returnId);
  const { rows } = await intake.outside.query<{ id: string }>('SELECT person_ref AS id FROM person WHERE return_id = ANY ($1) ORDER BY 1', [
    ids,
  ]);
  const kept = await intake.app.get(KeyStore).open([...ids, ...rows.map(({ id }) => id)]);
  return [...ids, ...rows.map(({ id }) => id)].flatMap((id) => partsOf(kept.get(id) ?? Buffer.alloc(0)));
};
/** Returns every key, as an attacker who took the whole key store would have them. */
const everyKey = async (): Promise<Buffer[]> => {
  const client = new pg.Client({ connectionString: intake.keys.superUrl });
  await client.connect();
  const { rows } = await client.query<{ id: string }>('SELECT return_id AS id FROM case_key');
  await client.end();
  return [...(await intake.app.get(KeyStore).open(rows.map(({ id }) => id))).values()].flatMap(partsOf);
};
const entry = async (file: CaseFile) =>
  (
    await intake.outside.query(`SELECT detail FROM audit_entry WHERE subject = $1 AND action = 'person.erase' ORDER BY audit_entry_id`, [
      file.caseRef,
    ])
  ).rows;

test('after an erasure, no remaining key decrypts anything in the database or in an earlier dump', async () => {
  const [file, other] = [await registered(), await registered()];
  const { rows } = await intake.outside.query<{ person_ref: string }>('SELECT person_ref FROM person WHERE return_id = $1', [
    file.returnId,
  ]);
  const places = [`person:${rows[0]!.person_ref}`, `disclosure:${file.returnId}:1`];
  const dump = await dumpOf(intake.database.superUrl);
  expect(dump).not.toContain('Voltolini');
  const [key, , , person] = await keysOf(file);
  expect(decryptAll(dump, await keysOf(file, other), places).join()).toMatch(/Voltolini.*lgbti|lgbti.*Voltolini/);

  const late = { system: 'asylum', number: 'LATE-4711' };
  const putLate = () => intake.send('put', 'olga.officer', `/api/returns/${file.caseRef}/external-references`, late, { key: 'late' });
  expect([(await putLate()).body, (await putLate()).body]).toEqual([late, late]);

  await closed(file);
  const asked = await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS });
  expect(asked.status).toBe(202);
  while ((await erasures.eraseDue(new Portions())) > 0);
  expect(decryptAll(dump, await keysOf(file, other), places)).toEqual([]);
  // Adding a file number is rejected, because it would identify the person again, under a key that is never destroyed.
  const number = { system: 'own', number: 'V-1' };
  const put = await intake.send('put', 'olga.officer', `/api/returns/${file.caseRef}/external-references`, number);
  expect([put.status, put.body.type]).toEqual([409, '/problems/already-erased']);
  expect(await dumpOf(intake.keys.superUrl)).not.toContain(file.returnId);
  // The text of a case action would also identify the person again.
  const emergency = await intake.act('mona.monitor', file, 'emergency-access', { reasons: 'Voltolini called, and is in danger.' }, {});
  expect([emergency.status, emergency.body.type]).toEqual([409, '/problems/already-erased']);
  for (const table of ['person_identity', 'person_token', 'return_disclosure', 'external_reference', 'case_key'])
    expect(await intake.count(table, file)).toBe(0);
  expect(/wrong person|LATE-4711/.exec(await dumpOf(intake.database.superUrl))?.[0]).toBeUndefined();

  expect(await entry(file)).toContainEqual({
    detail: expect.objectContaining({ part: 'file', commitment: keyCommitment(file.returnId, key!, person!) }),
  });
  const { body } = await intake.get(DPO, '/api/erasures');
  const done = body.items.find(({ caseRef, part }: { caseRef: string; part: string }) => caseRef === file.caseRef && part === 'file');
  expect(done).toMatchObject({ erasureId: asked.body.erasureId, keyDestroyedAt: expect.any(String), confirmedAt: null });
  const confirmed = await intake.post(DPO, `/api/erasures/${asked.body.erasureId}/confirmation`, {});
  expect([confirmed.status, confirmed.body.confirmedAt]).toEqual([200, expect.any(String)]);
  const view = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  expect([view.status, view.body.state]).toEqual([200, 'closed']);
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}/identity?purpose=oversight`)).body.persons).toEqual([]);
});

/** Registers a mother and her child, starting from a draft as families often do. */
async function family() {
  const identity = (full: string) => ({ names: [{ full }], birthDate: String((born += 1)), numbers: [{ kind: 'passport', number: full }] });
  const draft = await intake.post('olga.officer', '/api/returns', {
    draft: true,
    persons: [
      { identity: identity('Mother Voltolini') },
      { role: 'accompanying', relation: 'child', ageBand: '0-11', identity: { names: [{ full: 'Child Voltolini' }] } },
    ],
  });
  const drafts = await intake.outside.query<{ key_id: string }>('SELECT key_id FROM draft');
  const drafted = await dumpOf(intake.database.superUrl);
  expect([draft.status, draft.body.errors]).toEqual([201, undefined]);
  const { body } = await intake.post('olga.officer', `/api/returns/${draft.body.caseRef}/submission`, {});
  expect(body.errors).toBeUndefined();
  const { rows } = await intake.outside.query<{ return_id: string }>('SELECT return_id FROM planned_return WHERE case_ref = $1', [
    body.caseRef,
  ]);
  const [mother, child] = body.persons.map(({ personRef }: { personRef: string }) => personRef);
  const places = [`person:${mother}`, `person:${child}`, `label:${child}`, ...drafts.rows.map(({ key_id: id }) => `draft:${id}`)];
  const file: CaseFile = {
    returnId: rows[0]!.return_id,
    caseRef: body.caseRef,
    reviewId: '',
    confirmationId: '',
    organisation: 'authority-north',
  };
  return { ...file, mother: mother as string, child: child as string, places, drafted };
}

test('erasing one family member leaves no dump or key that identifies them, and keeps the others', async () => {
  const file = await family();
  const ask = { kinds: ['EV-17'], issuerRole: 'physician', language: 'en', dueOn: dayFromNow(5), email: 'clinic@example.org' };
  const persons = [{ personRef: file.child, label: 'Child Voltolini, ward 3' }];
  expect((await intake.act('olga.officer', file, 'evidence-requests', { ...ask, persons }, {})).status).toBe(201);
  const dump = (await dumpOf(intake.database.superUrl)) + file.drafted;
  const names = async () =>
    [
      ...new Set(
        decryptAll(dump, await everyKey(), file.places)
          .join()
          .match(/(Mother|Child) Voltolini/g),
      ),
    ].sort();
  expect([dump.includes('Voltolini'), await names()]).toEqual([false, ['Child Voltolini', 'Mother Voltolini']]);
  const [, , , ...keys] = await keysOf(file);
  const key = keys[[file.mother, file.child].sort().indexOf(file.child)]!;

  const erase = (personRef: string) => intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS, personRef });
  expect((await erase(file.child)).body.type).toBe('/problems/not-closed');
  await closed(file);
  expect((await erase(file.returnId)).status).toBe(404);
  const asked = await erase(file.child);
  expect([asked.status, (await erase(file.child)).body.type]).toEqual([202, '/problems/already-erased']);
  while ((await erasures.eraseDue(new Portions())) > 0);
  expect(await names()).toEqual(['Mother Voltolini']);
  expect(await intake.count('person_token', file, `person_ref = '${file.child}'`)).toBe(0);
  const commitment = keyCommitment(file.child, key);
  expect(await entry(file)).toContainEqual({ detail: expect.objectContaining({ part: 'person', personRef: file.child, commitment }) });
  const { items } = (await intake.get(DPO, '/api/erasures')).body;
  expect(items).toContainEqual(
    expect.objectContaining({ erasureId: asked.body.erasureId, part: 'person', personRef: file.child, commitment }),
  );

  // Readers are told of the erasure, and the case cannot continue with an unidentified person.
  const known = (await intake.get('olga.officer', `/api/returns/${file.caseRef}/identity?purpose=oversight`)).body.persons;
  expect(known).toEqual([
    {
      personRef: file.mother,
      role: 'principal',
      erased: false,
      identity: expect.objectContaining({ names: [{ full: 'Mother Voltolini' }] }),
    },
    { personRef: file.child, role: 'accompanying', erased: true, identity: null },
  ]);
  intake.partner.neighbour.findings = [{ what: 'follow-up', month: 1, safety: 'safe' }];
  const exported = await intake.get(DPO, `/api/returns/${file.caseRef}/subject-export?persons=${file.mother}`);
  expect([exported.status, JSON.stringify(exported.body).includes('Child Voltolini')]).toEqual([200, false]);
  expect(exported.body.files[0]).toMatchObject({ journeys: [], afterReturn: intake.partner.neighbour.findings });
  const emergency = { reasons: 'Somebody has told the traffickers where they both sleep.' };
  expect((await intake.post('mona.monitor', `/api/returns/${file.caseRef}/emergency-access`, emergency)).status).toBe(201);
  const seen = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/emergency-access`);
  expect(seen.body.map(({ identity }: { identity: object | null }) => identity === null)).toEqual([false, true]);

  // Erasing the last person also erases the texts written about both persons.
  await erase(file.mother);
  while ((await erasures.eraseDue(new Portions())) > 0);
  expect([await names(), await intake.count('case_key', file), await intake.count('erasure', file, `part = 'file'`)]).toEqual([[], 0, 1]);
});

test('the texts of case actions are erased with the key, also from an earlier dump, and the actions remain', async () => {
  const file = await registered();
  const grounds = 'Her uncle Canary Voltolini waits for her in the village.';
  // A document's reference is chosen by its issuer, and may contain a name.
  const document = 'B 1234/26, Canary Voltolini';
  const lodged = await intake.act('mona.monitor', file, 'objections', { grounds, document });
  expect(lodged.status).toBe(201);
  await closed(file);
  const dump = await dumpOf(intake.database.superUrl);
  const places = [`act:${String(lodged.body.actId)}`];
  expect([dump.includes('Voltolini'), decryptAll(dump, await keysOf(file), places)]).toEqual([
    false,
    [JSON.stringify({ reasons: grounds, document })],
  ]);
  const shown = async () => {
    const { body } = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline`);
    return body.entries.find(({ kind }: { kind: string }) => kind === 'object').reasons;
  };
  expect(await shown()).toBe(grounds);

  // A text that was written before the erasure and never wiped is unreadable too, because its key is gone.
  const [keys] = [...(await intake.app.get(KeyStore).open([file.returnId])).values()];
  await intake.app.get(KeyStore).destroy([file.returnId]);
  expect(await shown()).toBeNull();
  await intake.app.get(KeyStore).save([{ id: file.returnId, bytes: keys! }]);
  await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS, despite: ['objection'] });
  while ((await erasures.eraseDue(new Portions())) > 0);
  expect(decryptAll(dump, await keysOf(file), places)).toEqual([]);
  expect([await shown(), await intake.count('act', file, 'sealed IS NOT NULL')]).toEqual([null, 0]);
});

test('document references of records and suspension orders are stored encrypted, and shown only to authorised readers', async () => {
  const document = 'B 1234/26, Canary Voltolini';
  const [record] = baselineEvidence(dayFromNow(0));
  const registration = { persons: [{ ageBand: '21-29' }], evidence: [{ ...record, document }] };
  const { body } = await intake.post('olga.officer', '/api/returns', registration);
  const order = { source: 'court', country: 'TL', document, reasons: `Nobody is returned there, says the court: ${document}.` };
  expect((await intake.post('mona.monitor', '/api/suspensions', order)).status).toBe(201);
  expect(await dumpOf(intake.database.superUrl)).not.toContain('Voltolini');
  const evidence = async (user: DemoUserName) => (await intake.get(user, `/api/returns/${String(body.caseRef)}`)).body.evidence;
  expect([await evidence('olga.officer'), await evidence('mona.monitor')]).toMatchObject([[{ document }], [{ kind: record?.kind }]]);
  const { items } = (await intake.get('mona.monitor', '/api/suspensions')).body;
  expect(items).toContainEqual(expect.objectContaining({ document, reasons: order.reasons, endReasons: null }));
});

test('a refusal of consent on an erased case is accepted, also from the lawyer, and restores no erased data', async () => {
  const file = await registered();
  const access = { userId: `${intake.issuer.issuers[0]!.issuer}|rita.representative`, role: 'representative' };
  expect((await intake.act('olga.officer', file, 'access', access, {})).status).toBe(201);
  const [{ personRef }] = (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.persons;
  await intake.post(DPO, `/api/returns/${(await closed(file)).caseRef}/erasure`, { reasons: REASONS });
  await eraseDue();
  const no = {
    personRef,
    code: 'CN-02',
    given: false,
    document: 'Her letter',
    interpreter: 'Ion',
    language: 'ro',
    onBehalfOf: 'a-shelter',
  };
  for (const user of ['olga.officer', 'rita.representative'] as const) {
    const { status, body } = await intake.post(user, `/api/returns/${file.caseRef}/consents`, no);
    expect([user, status, body.errors, body.revision]).toEqual([user, 201, undefined, 1]);
  }
  expect(await intake.count('consent', file, 'NOT given AND language IS NULL')).toBe(2);
  expect(await intake.count('act', file, 'on_behalf_of IS NOT NULL')).toBe(0);
  expect(await keysOf(file)).toEqual([]);
});

test('a case whose key was lost continues with a new key, and later texts are readable', async () => {
  const file = await registered();
  const object = (grounds: string) => intake.act('mona.monitor', file, 'objections', { grounds });
  await object('Written before the key store was lost.');
  await intake.app.get(KeyStore).destroy([file.returnId]);
  const since = 'Written after the key store was lost.';
  expect((await object(since)).status).toBe(201);
  const { body } = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline`);
  expect(body.entries.flatMap(({ reasons }: { reasons: string | null }) => reasons ?? [])).toEqual([since]);
});

test('an identity whose key was lost can be entered again, and the case continues', async () => {
  const file = await registered();
  const { rows } = await intake.outside.query<{ id: string }>('SELECT person_ref AS id FROM person WHERE return_id = $1', [file.returnId]);
  await intake.app.get(KeyStore).destroy(rows.map(({ id }) => id));
  const identity = () => intake.get('olga.officer', `/api/returns/${file.caseRef}/identity?purpose=support`);
  expect((await identity()).body.type).toBe('/problems/identity-unreadable');
  const persons = [{ role: 'principal', identity: { names: [{ full: 'Canary Voltolini' }] } }];
  expect((await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
  expect((await identity()).body.persons[0].identity).toEqual(persons[0]!.identity);
});

async function onOneJourney() {
  const files = [await intake.given(), await intake.given()] as const;
  const day = dayFromNow(21);
  const contact = { name: 'Canary Voltolini', organisation: 'ngo-harbour', phone: '+1 555 0100' };
  const flight = {
    from: 'VIE',
    fromCountry: 'AT',
    to: 'LOS',
    toCountry: 'NG',
    departsLocal: `${day}T08:00`,
    departsZone: 'Europe/Vienna',
    carrier: 'XX 1',
  };
  const legs = [{ ...flight, arrivesLocal: `${day}T12:00`, arrivesZone: 'Africa/Lagos', contact }];
  const planned = await intake.post('olga.officer', '/api/journeys', { legs, returns: files.map(({ caseRef }) => caseRef) });
  expect(planned.status).toBe(201);
  return { files, legs, journeyId: planned.body.journeyId as string };
}

test('the export includes the person’s journey, omits journeys they were removed from, and marks a lost key', async () => {
  const { files, legs, journeyId } = await onOneJourney();
  const [stays, other] = files;
  const journeysOf = async ({ caseRef }: CaseFile) =>
    (await intake.get(DPO, `/api/returns/${caseRef}/subject-export`)).body.files[0].journeys;
  await intake.app.get(KeyStore).destroy([stays.returnId]);
  await intake.app.get(IdentityVault).vaultOf(stays.returnId);
  expect(await journeysOf(stays)).toMatchObject([{ unreadable: true }]);
  const change = { legs, returns: [stays.caseRef] };
  expect((await intake.send('patch', 'olga.officer', `/api/journeys/${journeyId}`, change, { revision: 1 })).status).toBe(200);
  expect(await journeysOf(stays)).toMatchObject([{ legs }]);
  expect(await journeysOf(other)).toEqual([]);
  await intake.act(
    'olga.officer',
    other,
    'departure-outside',
    { by: 'person', knownThrough: 'own-record', account: 'She took that flight.' },
    {},
  );
  await intake.outside.query('UPDATE departure SET journey_id = $2 WHERE return_id = $1', [other.returnId, journeyId]);
  expect(await journeysOf(other)).toMatchObject([{ returns: [other.caseRef], legs }]);
});

test('a person removed from a journey does not reappear on it when the remaining traveller is erased', async () => {
  const erase = async (file: CaseFile): Promise<void> => {
    await closed(file);
    await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS });
    while ((await erasures.eraseDue(new Portions())) > 0);
  };
  const takenOff = async () => {
    const { files, journeyId } = await onOneJourney();
    const change = { returns: [files[0].caseRef] };
    expect((await intake.send('patch', 'olga.officer', `/api/journeys/${journeyId}`, change, { revision: 1 })).status).toBe(200);
    await erase(files[0]);
    return { file: files[1], journeyId };
  };
  const { file, journeyId } = await takenOff();
  expect((await intake.get('olga.officer', `/api/journeys/${journeyId}?purpose=support`)).status).toBe(404);
  await erase(file);
  expect((await intake.outside.query('SELECT FROM journey WHERE journey_id = $1', [journeyId])).rowCount).toBe(0);
});

test("a journey's contact person is erased with its last traveller", async () => {
  const { files, legs, journeyId } = await onOneJourney();
  const dump = await dumpOf(intake.database.superUrl);
  expect(dump.includes('Voltolini')).toBe(false);
  const keysFound = async () => decryptAll(dump, await keysOf(...files), [`journey:${journeyId}:1`]).length;
  const found = [await keysFound()];
  for (const file of files) {
    expect((await intake.get('olga.officer', `/api/journeys/${journeyId}?purpose=support`)).body).toMatchObject({ legs });
    await closed(file);
    await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS });
    while ((await erasures.eraseDue(new Portions())) > 0);
    found.push(await keysFound());
  }
  expect(found).toEqual([2, 1, 0]);
  expect((await intake.get('olga.officer', `/api/journeys/${journeyId}?purpose=support`)).status).toBe(404);
});

test("the audit log records a revision's old and new values as commitments that only the case key can verify", async () => {
  const file = await registered({ yearsAway: 2 });
  const revise = { facts: { yearsAway: 3 } };
  expect((await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, revise, { revision: 1 })).status).toBe(200);
  const { rows } = await intake.outside.query(`SELECT detail FROM audit_entry WHERE subject = $1 AND detail ? 'changes'`, [file.caseRef]);
  const vault = await intake.app.get(IdentityVault).openCase(file.returnId);
  const yearsAway = [vault.commitment('yearsAway', 2), vault.commitment('yearsAway', 3)];
  expect(rows).toEqual([{ detail: expect.objectContaining({ client: '127.0.0.0/24', changes: expect.objectContaining({ yearsAway }) }) }]);
  expect(yearsAway[0]).toMatch(/^[0-9a-f]{32}$/);
  const other = await intake.app.get(IdentityVault).openCase((await registered()).returnId);
  expect(other.commitment('yearsAway', 2)).not.toBe(yearsAway[0]);
});

test("an open case cannot be erased, and only the authority's data protection officer can request an erasure", async () => {
  const file = await registered();
  const ask = (user: DemoUserName) => intake.post(user, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS });
  expect((await ask('sara.senior')).status).toBe(403);
  const refused = await ask(DPO);
  expect([refused.status, refused.body.type]).toEqual([409, '/problems/not-closed']);
});

test.each([
  [
    'a request',
    0,
    async (file: CaseFile) => (await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS })).body.type,
    '/problems/not-closed',
  ],
  ['the end of its time', 367, () => erasures.planRetention(), 0],
])('a case that is reopened while %s is about to erase it keeps its persons', async (_, days, erase, answer) => {
  const file = await registered();
  const closing = { reason: 'duplicate', explanation: 'Thought to be registered twice by the other office.' };
  const { actId } = (await intake.act('sara.senior', file, 'closing', closing)).body;
  await eraseDue();
  await intake.clock.advance({ days });
  await intake.acts.query('BEGIN');
  await intake.acts.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [file.returnId]);
  const back = { actId, reason: 'wrong-case', explanation: 'It was the other case that should be closed.' };
  const reopening = intake.act('sara.senior', file, 'retraction', back, {});
  await untilWaitingForLock(intake.outside, 1);
  const erasing = erase(file);
  await untilWaitingForLock(intake.outside, 2);
  await intake.acts.query('COMMIT');
  expect([(await reopening).status, await erasing]).toEqual([200, answer]);
  await eraseDue();
  expect(await intake.count('person_identity', file)).toBe(1);
});

test.each([
  ['asked for', 0, (file: CaseFile) => intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS })],
  ['due', 367, () => erasures.planRetention()],
])('an erasure that is %s but has not begun lapses when the person is deported, who must then be found and met', async (_, days, plan) => {
  const file = await closed(await registered());
  await eraseDue();
  await intake.clock.advance({ days });
  await plan(file);
  expect(await intake.count('erasure', file, `part = 'file'`)).toBe(1);
  const removal = { by: 'person', knownThrough: 'person', account: 'Left alone.' };
  expect((await intake.act('olga.officer', file, 'departure-outside', removal, {})).body.state).toBe('departed-outside');
  await eraseDue();
  expect([await intake.count('person_identity', file), await intake.count('erasure', file, `part = 'file'`)]).toEqual([1, 0]);
  const logged = `SELECT FROM audit_entry WHERE subject = $1 AND detail ->> 'act' = 'end-by-reopening'`;
  expect((await intake.outside.query(logged, [file.caseRef])).rowCount).toBe(1);
  if (days > 0) return;
  const alert = await until(() => intake.notification.neighbour.of(AttentionRaised, file.caseRef).find(({ code }) => code === 'AL-38'));
  expect(alert['audience']).toEqual([{ role: 'dpo', organisation: 'authority-north' }]);
});

test('a case that is reopened and closed again while retention is being planned is kept for another year', async () => {
  const file = await registered();
  const closing = { reason: 'duplicate', explanation: 'Thought to be registered twice by the other office.' };
  const { actId } = (await intake.act('sara.senior', file, 'closing', closing)).body;
  await eraseDue();
  await intake.clock.advance({ days: 367 });
  // Pauses the planning after it has begun to read, but before it has locked anything.
  await intake.outside.query(`
    CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
    CREATE TRIGGER pause BEFORE INSERT ON erasure EXECUTE FUNCTION pause();
    SELECT pg_advisory_lock(1)`);
  const planning = erasures.planRetention();
  try {
    await untilWaitingForLock(intake.outside);
    const back = { actId, reason: 'wrong-case', explanation: 'It was closed for another reason.' };
    expect((await intake.act('sara.senior', file, 'retraction', back, {})).status).toBe(200);
    await closed(file);
  } finally {
    await intake.outside.query('SELECT pg_advisory_unlock(1)');
    await planning;
    await intake.outside.query('DROP FUNCTION pause CASCADE');
  }
  await eraseDue();
  expect(await intake.count('person_identity', file)).toBe(1);
});

test('retention runs automatically: disclosures are erased at closing and the case a year later, unless a claim is pending', async () => {
  const [file, claimed] = [await closed(await registered()), await closed(await registered({ remedyStatus: 'claim-pending' }))];
  await eraseDue();
  expect([await intake.count('return_disclosure', file), await intake.count('person_identity', file)]).toEqual([0, 1]);
  expect(
    (await intake.get('olga.officer', `/api/returns/${file.caseRef}/identity?purpose=oversight`)).body.persons[0].identity.names,
  ).toHaveLength(1);
  await intake.clock.advance({ days: 364 });
  await eraseDue();
  expect(await intake.count('person_identity', file)).toBe(1);
  await intake.clock.advance({ days: 3 });
  await nextHour();
  expect([await intake.count('person_identity', file), await intake.count('person_identity', claimed)]).toEqual([0, 1]);
  expect((await intake.get(DPO, '/api/erasures')).body.held).toContainEqual({ caseRef: claimed.caseRef, hold: 'claim' });
});

test('after a start with the clock far ahead, no retention erasure runs until the new time has persisted', async () => {
  const [old, asked] = [await closed(await registered()), await closed(await registered())];
  await intake.clock.advance({ days: 367 });
  await intake.outside.query(`UPDATE retention_clock SET reached = now() - interval '11 days'`);
  await intake.post(DPO, `/api/returns/${asked.caseRef}/erasure`, { reasons: REASONS });
  await nextHour();
  await nextHour();
  expect([await intake.count('person_identity', old), await intake.count('person_identity', asked)]).toEqual([1, 0]);
  await expect(erasures.deleteExpiredRecords()).rejects.toThrow('days ahead');
  await expect(intake.app.get(DueService).eraseDrafts()).rejects.toThrow('days ahead');
  await nextHour();
  expect(await intake.count('person_identity', old)).toBe(0);
});

test('a danger reported after closing delays even a pending erasure by a year, but loss of contact does not', async () => {
  const files = [await closed(await registered()), await closed(await registered()), await closed(await registered())] as const;
  const [harmed, waiting, silent] = files;
  const about = ({ caseRef }: CaseFile) => ({ caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() });
  const visit = { followUpId: randomUUID(), month: 12, adverse: true, last: true, stopped: false };
  const waitForArrival = (file: CaseFile) => until(async () => (await intake.count('arrival_event', file)) === 1);
  const left = async () => {
    await eraseDue();
    return Promise.all(files.map((file) => intake.count('person_identity', file)));
  };
  await intake.clock.advance({ days: 360 });
  await intake.partner.publish(messageOf(FollowUpRecorded, { ...about(harmed), ...visit }));
  await intake.partner.publish(messageOf(FollowUpRecorded, { ...about(silent), ...visit, notReached: true }));
  await Promise.all([waitForArrival(harmed), waitForArrival(silent)]);
  await intake.clock.advance({ days: 7 });
  await erasures.planRetention();
  await intake.partner.publish(messageOf(ConcernRaised, { ...about(waiting), organisation: 'ngo-harbour', safety: 'harmed' }));
  await waitForArrival(waiting);
  expect(await left()).toEqual([1, 1, 0]);
  expect((await intake.get(DPO, '/api/erasures')).body.held).toContainEqual({ caseRef: waiting.caseRef, hold: 'danger' });
  await intake.clock.advance({ days: 361 });
  expect(await left()).toEqual([0, 1, 0]);
});

const holdsOn = async ({ returnId }: CaseFile): Promise<string[]> =>
  (await intake.outside.query('SELECT retention_holds($1) AS holds', [returnId])).rows[0].holds;
async function isKept(file: CaseFile): Promise<boolean> {
  await eraseDue();
  return (await intake.count('person_identity', file)) > 0;
}
async function withdrawn(file: CaseFile): Promise<CaseFile> {
  expect((await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: REASONS })).body.state).toBe('withdrawn');
  return file;
}

test('danger keeps the health reports when the case is reopened to help the person, even if their erasure is pending', async () => {
  const file = await registered();
  const { actId } = (await intake.act('sara.senior', file, 'closing', { reason: 'duplicate', explanation: REASONS })).body;
  const about = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
  await intake.partner.publish(messageOf(ConcernRaised, { ...about, organisation: 'ngo-harbour', safety: 'harmed' }));
  await until(async () => (await intake.count('arrival_event', file)) === 1);
  expect((await intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS }, {})).status).toBe(200);
  await intake.outside.query(
    `INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at) VALUES ($1, $1, 'reports', 'retention', 'system', guard_now())`,
    [file.returnId],
  );
  await eraseDue();
  expect([await holdsOn(file), await intake.count('erasure', file, `part = 'reports'`)]).toEqual([['danger'], 0]);
  const logged = `SELECT FROM audit_entry WHERE subject = $1 AND detail ->> 'act' = 'end-by-hold'`;
  expect((await intake.outside.query(logged, [file.caseRef])).rowCount).toBe(1);
  await intake.clock.advance({ days: 1 });
  expect(await holdsOn(await closed(file))).toEqual(['danger']);
});

test("a missing person's case is closed by a senior officer, and kept until that stop is lifted", async () => {
  const file = await registered();
  await intake.act('olga.officer', file, 'stop', { cause: 'person-missing', reasons: 'Not at the shelter.' }, {});
  await withdrawn(file);
  const close = (user: DemoUserName) => intake.act(user, file, 'closing', { reason: 'withdrawn', explanation: REASONS });
  expect((await close('olga.officer')).body).toMatchObject({ type: '/problems/senior-required', personMissing: true });
  expect((await close('sara.senior')).body.state).toBe('closed');
  await intake.clock.advance({ days: 367 });
  expect([await isKept(file), await holdsOn(file)]).toEqual([true, ['missing']]);
  const { halts, marks } = (await intake.get('sara.senior', `/api/returns/${file.caseRef}`)).body;
  const ended = await intake.act('sara.senior', file, 'stop/end', {
    reasons: 'She was found at her sister’s, and is well.',
    readMarks: marks,
  });
  expect([halts, ended.body.state, await isKept(file)]).toEqual([['person-missing'], 'closed', false]);
});

test("a case is kept while a linked case is open, but not for a mere possible match or another authority's case", async () => {
  const file = await closed(await registered());
  born -= 1;
  const later = await registered({}, 'again');
  await registered();
  await intake.clock.advance({ days: 367 });
  expect([await isKept(file), await holdsOn(file), await holdsOn(later)]).toEqual([true, ['other-file'], []]);
  const holdsWhenOf = async (authority: string): Promise<string[]> => {
    await intake.outside.query(`BEGIN; SET LOCAL session_replication_role = replica;
      UPDATE planned_return SET organisation = '${authority}' WHERE return_id = '${later.returnId}'; COMMIT`);
    return holdsOn(file);
  };
  expect([await holdsWhenOf('authority-south'), await holdsWhenOf('authority-north')]).toEqual([['other-file'], ['other-file']]);
  await withdrawn(later);
  expect([await holdsWhenOf('authority-south'), await holdsWhenOf('authority-north')]).toEqual([[], ['other-file']]);
  await closed(later);
  expect(await isKept(file)).toBe(false);
});

test('the case of a person abroad is kept while another return is planned', async () => {
  const file = await registered();
  born -= 1;
  const later = await registered({}, 'again');
  const holdsOnceArrived = async ({ returnId }: CaseFile): Promise<string[][]> => {
    await intake.outside.query(`BEGIN; SET LOCAL session_replication_role = replica;
      UPDATE planned_return SET state = 'in-follow-up', next_change_at = NULL WHERE return_id = '${returnId}'; COMMIT`);
    return [await holdsOn(file), await holdsOn(later)];
  };
  expect(await holdsOnceArrived(file)).toEqual([['other-file'], []]);
  expect(await holdsOnceArrived(later)).toEqual([[], []]);
});

test('a legal hold keeps the rest of a case when one person is erased, and is not shown after an overriding erasure', async () => {
  const [file, family] = [await closed(await registered()), await closed(await registered())];
  const path = ({ caseRef }: CaseFile) => `/api/returns/${caseRef}/legal-hold`;
  await intake.post(DPO, path(file), { isHeld: true, reasons: REASONS });
  await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS, despite: ['legal'] });
  await intake.outside.query(
    `INSERT INTO erasure (erasure_id, return_id, person_ref, part, cause, asked_by, asked_at)
     SELECT return_id, return_id, person_ref, 'person', 'request', 'dina', guard_now() FROM person WHERE return_id = $1`,
    [family.returnId],
  );
  const late = await intake.post(DPO, path(family), { isHeld: true, reasons: REASONS });
  expect([(await intake.get(DPO, path(file))).body, late.body]).toEqual([{ isHeld: false, grounds: [] }, { isHeld: true }]);
  await eraseDue();
});

test('a legal hold keeps a closed case until it is released, and is rejected if it comes too late', async () => {
  const [file, asked] = [await closed(await registered()), await closed(await registered())];
  const path = ({ caseRef }: CaseFile) => `/api/returns/${caseRef}/legal-hold`;
  const hold = (of: CaseFile, isHeld: boolean) => intake.post(DPO, path(of), { isHeld, reasons: 'The prosecutor wrote about the trial.' });
  await intake.post(DPO, `/api/returns/${asked.caseRef}/erasure`, { reasons: REASONS });
  expect((await hold(asked, true)).body.type).toBe('/problems/already-erased');
  await intake.clock.advance({ days: 367 });
  await erasures.planRetention();
  for (const isHeld of [true, false, true])
    expect([(await hold(file, isHeld)).body, (await intake.get(DPO, path(file))).body]).toMatchObject([{ isHeld }, { isHeld }]);
  expect([await isKept(file), await holdsOn(file)]).toEqual([true, ['legal']]);
  await hold(file, false);
  expect([await isKept(file), (await hold(file, true)).body.type]).toEqual([false, '/problems/already-erased']);
});

test("only the data protection officer can read a legal hold's grounds, and only while they are active", async () => {
  const path = `/api/returns/${(await closed(await registered())).caseRef}`;
  const holdChanges = [true, false, true, true].map((isHeld, nth) => ({
    isHeld,
    reasons: `Letter ${String(nth)} on the trial of the officer.`,
  }));
  for (const each of holdChanges) await intake.post(DPO, `${path}/legal-hold`, each);
  const history = JSON.stringify((await intake.get('olga.officer', `${path}/timeline`)).body);
  expect([history.includes('hold-file'), history.includes('the trial')]).toEqual([true, false]);
  expect((await intake.get(DPO, `${path}/legal-hold`)).body.grounds).toMatchObject(
    holdChanges.slice(2).map(({ reasons }) => ({ reasons })),
  );
});

test('a legal hold cannot be released by a user who has not read its newest ground', async () => {
  const path = `/api/returns/${(await closed(await registered())).caseRef}/legal-hold`;
  const held = async (): Promise<string> => {
    await intake.post(DPO, path, { isHeld: true, reasons: REASONS });
    return (await intake.get(DPO, path)).body.grounds.at(-1).actId;
  };
  const release = async (groundSeen: string) => (await intake.post(DPO, path, { isHeld: false, reasons: REASONS, groundSeen })).status;
  const [first, second] = [await held(), await held()];
  const colleague = { sub: 'dora.dpo', organisation: DEMO_USERS[DPO].organisation, roles: DEMO_USERS[DPO].roles };
  expect((await intake.post(colleague, path, { isHeld: false, reasons: REASONS })).status).toBe(428);
  expect([await release(first), await release(second)]).toEqual([412, 200]);
});

test('lists overdue cases page by page, including those that ended but were never closed', async () => {
  const [claimed, idle] = [await closed(await registered({ remedyStatus: 'claim-pending' })), await withdrawn(await registered())];
  const refused = await registered();
  await intake.act('olga.officer', refused, 'decision', { outcome: 'refuse', reasons: REASONS });
  await intake.clock.advance({ days: 367 });
  const recent = await withdrawn(await registered());
  const page = async (query: string) => (await intake.get(DPO, `/api/erasures?${query}`)).body;
  const pages = [await page('limit=1')];
  while (pages.at(-1).heldNext) pages.push(await page(`limit=1&heldCursor=${pages.at(-1).heldNext}`));
  expect(pages.length).toBeGreaterThan(1);
  const own = [claimed, idle, refused, recent].map(({ caseRef }) => caseRef);
  expect(pages.flatMap(({ held }) => held).filter(({ caseRef }) => own.includes(caseRef))).toEqual([
    { caseRef: claimed.caseRef, hold: 'claim' },
    { caseRef: idle.caseRef, hold: 'not-closed' },
    { caseRef: refused.caseRef, hold: 'not-closed' },
  ]);
});

test('a held case is erased only if the request names every hold, which is logged', async () => {
  const file = await closed(await registered({ remedyStatus: 'claim-pending', interimMeasure: 'yes' }));
  const ask = (despite?: string[]) => intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS, despite });
  expect((await ask()).body).toMatchObject({ status: 409, type: '/problems/file-held', holds: ['claim', 'proceeding'] });
  const about = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
  await intake.partner.publish(messageOf(ConcernRaised, { ...about, organisation: 'ngo-harbour', safety: 'harmed' }));
  await until(async () => (await intake.count('arrival_event', file)) === 1);
  const holds = ['danger', 'claim', 'proceeding'];
  expect((await ask(['claim', 'proceeding'])).body.holds).toEqual(holds);
  expect((await ask([...holds, 'objection'])).status).toBe(202);
  await eraseDue();
  expect([await intake.count('person_identity', file), (await ask()).body.type]).toEqual([0, '/problems/already-erased']);
  const logged = `SELECT detail -> 'despite' AS despite FROM audit_entry WHERE subject = $1 AND action = 'erasure.request'`;
  expect((await intake.outside.query(logged, [file.caseRef])).rows).toEqual([{ despite: holds }]);
});

test('erasures are listed newest first, whatever their ids', async () => {
  const files = [await closed(await registered()), await closed(await registered())] as const;
  await intake.clock.advance({ hours: 1 });
  await eraseDue();
  const highest = `UPDATE erasure SET erasure_id = overlay(erasure_id::text PLACING 'f' FROM 1)::uuid WHERE return_id = $1`;
  await intake.outside.query(highest, [files[0].returnId]);
  await intake.clock.advance({ hours: 1 });
  const asked = await intake.post(DPO, `/api/returns/${files[0].caseRef}/erasure`, { reasons: REASONS });
  await eraseDue();
  const page = async (query: string) => (await intake.get(DPO, `/api/erasures?${query}`)).body;
  const first = await page('limit=2');
  expect(first.items[0].erasureId).toBe(asked.body.erasureId);
  expect([...first.items, ...(await page(`limit=1&cursor=${first.next}`)).items]).toEqual((await page('limit=3')).items);
});

test.each([{ interimMeasure: 'yes' }, { asylumStatus: 'appeal-pending' }, { identificationChallenge: 'court-pending' }])(
  '%j counts as a proceeding that keeps a closed case',
  async (facts) => {
    const { returnId } = await closed(await registered(facts));
    expect((await intake.outside.query('SELECT retention_hold($1) AS hold', [returnId])).rows).toEqual([{ hold: 'proceeding' }]);
  },
);

test("after a closing is retracted, the person's erased disclosures still count", async () => {
  const file = await registered();
  const closing = { reason: 'duplicate', explanation: 'Thought to be registered twice by the other office.' };
  const { actId } = (await intake.act('sara.senior', file, 'closing', closing)).body;
  await eraseDue();
  const back = { actId, reason: 'wrong-case', explanation: 'It was the other case that should be closed.' };
  expect((await intake.act('sara.senior', file, 'retraction', back, {})).status).toBe(200);
  const exposed = async (facts: object, revision: number): Promise<unknown> => {
    const revised = await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { facts }, { revision });
    expect([revised.status, revised.body.errors]).toEqual([200, undefined]);
    return (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.facts.exposedGroup;
  };
  expect(await exposed({ yearsAway: 3 }, 1)).toBe('yes');
  await expect(revise(intake.acts, file.returnId, 3)).rejects.toThrow('What the person disclosed was erased, not taken back');
  expect(await exposed({ lgbti: 'not-disclosed', minorityAtRisk: 'not-disclosed' }, 2)).toBe('not-disclosed');
  // A new disclosure is erased at the next closing.
  expect(await exposed({ lgbti: 'yes' }, 3)).toBe('yes');
  const [dump, places] = [await dumpOf(intake.database.superUrl), [`disclosure:${file.returnId}:4`]];
  expect(decryptAll(dump, await keysOf(file), places)).toHaveLength(1);
  expect((await intake.act('sara.senior', file, 'closing', closing, { revision: 4 })).status).toBe(200);
  await eraseDue();
  expect([await intake.count('return_disclosure', file), decryptAll(dump, await keysOf(file), places)]).toEqual([0, []]);
});

test('a person removed from a return is erased by the same rules, or at once on request, while the return continues', async () => {
  const files = [await family(), await family()];
  for (const file of files) {
    const persons = [{ role: 'principal' }];
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
  }
  const [asked, waiting] = files as [(typeof files)[0], (typeof files)[0]];
  const left = () => Promise.all(files.map((file) => intake.count('person_identity', file)));
  const erasure = await intake.post(DPO, `/api/returns/${asked.caseRef}/erasure`, { reasons: REASONS, personRef: asked.child });
  expect(erasure.status).toBe(202);
  await eraseDue();
  expect(await left()).toEqual([1, 2]);
  // A person who does not travel need not be identified, or the others would be blocked permanently.
  expect((await intake.outside.query('SELECT are_all_identified($1) AS named', [asked.returnId])).rows).toEqual([{ named: true }]);
  await intake.clock.advance({ days: 364 });
  await eraseDue();
  expect(await left()).toEqual([1, 2]);
  await intake.clock.advance({ days: 3 });
  await eraseDue();
  expect(await left()).toEqual([1, 1]);
  expect([...(await intake.app.get(KeyStore).open([waiting.child, waiting.mother])).keys()]).toEqual([waiting.mother]);
});

test('a backdated closing does not bring the erasure forward', async () => {
  const file = await closed(await registered(), { happenedAt: '2020-01-01T00:00:00Z', document: 'note 17' });
  await eraseDue();
  expect(await intake.count('person_identity', file)).toBe(1);
});

test('an erasure that cannot be finished does not delay the others', async () => {
  const [broken, other] = [await closed(await registered()), await closed(await registered())];
  await intake.outside.query(`
    CREATE FUNCTION broken() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'broken'; END $$;
    CREATE TRIGGER broken BEFORE UPDATE ON erasure FOR EACH ROW WHEN (OLD.return_id = '${broken.returnId}') EXECUTE FUNCTION broken()`);
  for (const file of [broken, other]) await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS });
  await eraseDue();
  await intake.outside.query('DROP FUNCTION broken CASCADE');
  expect(await intake.count('erasure', other, `part = 'file' AND key_destroyed_at IS NOT NULL`)).toBe(1);
});

/** Damages a case's key. Calling it again repairs the key. */
async function flipKey({ returnId }: CaseFile): Promise<void> {
  const store = new pg.Client({ connectionString: intake.keys.superUrl });
  await store.connect();
  await store.query('UPDATE case_key SET wrapped = set_byte(wrapped, 20, get_byte(wrapped, 20) # 1) WHERE return_id = $1', [returnId]);
  await store.end();
}

test('with a damaged key, disclosures are deleted, but no destruction is reported until the key is restored', async () => {
  const file = await registered();
  await closed(file);
  await flipKey(file);
  await eraseDue();
  const meanwhile = [await intake.count('return_disclosure', file), await entry(file)];
  await flipKey(file);
  expect(meanwhile).toEqual([0, []]);
  await eraseDue();
  expect(await entry(file)).toMatchObject([{ detail: { part: 'disclosures', commitment: expect.any(String) } }]);
});

test('a key restored from a backup is destroyed again, but not while newer data is encrypted with it', async () => {
  const [file, reopened, damaged] = [await registered(), await registered(), await registered()];
  const [keys, restored] = [intake.app.get(KeyStore), intake.app.get(RestoredKeys)];
  const backup = await keys.open([file.returnId, reopened.returnId]);
  const before = [await keysOf(file), await keysOf(reopened)] as const;
  const closing = { reason: 'duplicate', explanation: 'Thought to be registered twice by the other office.' };
  const { actId } = (await intake.act('sara.senior', reopened, 'closing', closing)).body;
  for (const each of [file, damaged]) await closed(each);
  await intake.clock.advance({ hours: 1 });
  await eraseDue();
  const listed = async (of: CaseFile) =>
    (await intake.get(DPO, '/api/erasures')).body.items.findLast(({ caseRef }: CaseFile) => caseRef === of.caseRef);
  const confirm = async (of: CaseFile) => (await intake.post(DPO, `/api/erasures/${(await listed(of)).erasureId}/confirmation`, {})).status;
  expect([await confirm(file), await restored.destroyAgain()]).toEqual([200, 0]);

  for (const [id, bytes] of backup) await keys.change(id, () => bytes);
  await intake.act('sara.senior', reopened, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS }, {});
  await intake.send('patch', 'olga.officer', `/api/returns/${reopened.caseRef}`, { facts: { lgbti: 'yes' } }, { revision: 1 });
  await flipKey(damaged);
  expect(await restored.destroyAgain()).toBe(1);
  await flipKey(damaged);
  expect((await keysOf(file)).map((key, index) => key.equals(before[0][index]!))).toEqual([true, false, true, true]);
  expect(await entry(file)).toMatchObject([{}, { detail: { again: true } }]);
  const done = { isKeyBack: false, keyDestroyedAt: expect.any(String), confirmedAt: null };
  expect([await listed(file), await listed(reopened)]).toMatchObject([done, { isKeyBack: true, keyDestroyedAt: null }]);
  await eraseDue();
  expect([await keysOf(reopened), await confirm(reopened)]).toEqual([before[1], 409]);

  await intake.clock.advance({ hours: 1 });
  await intake.act('sara.senior', reopened, 'closing', closing, { revision: 2 });
  await eraseDue();
  expect([await restored.destroyAgain(), await listed(reopened)]).toMatchObject([1, done]);
});

test('an interrupted erasure resumes where it stopped, and logs the key that it destroyed', async () => {
  const file = await closed(await registered());
  const [key, , , person] = await keysOf(file);
  await actAs(intake.acts, SARA);
  await act(intake.acts, file.returnId, 'add-evidence');
  await intake.outside.query(
    `INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at) VALUES ('00000000-0000-7000-8000-00000000000e', $1, 'file', 'request', 'x', guard_now())`,
    [file.returnId],
  );
  await intake.outside.query(`SELECT erase_contents('00000000-0000-7000-8000-00000000000e', $1, guard_now())`, [
    keyCommitment(file.returnId, key!, person!),
  ]);
  await intake.app.get(KeyStore).destroy([file.returnId]); // The service crashes here.
  await eraseDue();
  expect(await entry(file)).toContainEqual({
    detail: expect.objectContaining({ part: 'file', commitment: keyCommitment(file.returnId, key!, person!) }),
  });
});

test('while the key store is down, no encrypted data is read or written, and everything else works', async () => {
  const file = await registered();
  const sealed = { persons: [{ identity: { names: [{ full: 'Canary Voltolini' }] } }] };
  const health = async (): Promise<unknown[]> => {
    const { status, body } = await intake.get('otto.operator', '/health/ready');
    return [status, body.checks];
  };
  const identity = () => intake.get('olga.officer', `/api/returns/${file.caseRef}/identity?purpose=support`);
  expect(await health()).toEqual([200, { database: 'up', keys: 'up', messaging: 'up', publishing: 'up' }]);
  await intake.keys.whileUnavailable(async () => {
    expect(await health()).toEqual([200, { database: 'up', keys: 'down', messaging: 'up', publishing: 'up' }]);
    expect((await identity()).status).toBe(503);
    expect((await intake.post('olga.officer', '/api/returns', sealed)).status).toBe(503);
    expect((await intake.post('olga.officer', '/api/returns', { persons: [{ ageBand: '21-29' }] })).status).toBe(201);
    expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).status).toBe(200);
    // Stopping a boarding is urgent, so a stop is accepted without its reasons. An objection needs its grounds.
    const reasons = 'Her uncle waits for her at the airport.';
    expect((await intake.act('mona.monitor', file, 'objections', { grounds: reasons })).status).toBe(503);
    expect((await intake.act('mona.monitor', file, 'stop', { reasons })).body.actId).toBeDefined();
  });
  expect(await health()).toEqual([200, { database: 'up', keys: 'up', messaging: 'up', publishing: 'up' }]);
  expect((await intake.post('olga.officer', '/api/returns', sealed)).status).toBe(201);
  expect((await identity()).status).toBe(200);
  const { body } = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline`);
  expect(body.entries.find(({ kind }: { kind: string }) => kind === 'stop')).toMatchObject({ reasons: null });
});

test('while the key store hangs, a stop succeeds despite many waiting readers, and reports that its reasons were lost', async () => {
  const file = await registered();
  const identity = () => intake.get('olga.officer', `/api/returns/${file.caseRef}/identity?purpose=support`);
  const store = new pg.Client({ connectionString: intake.keys.superUrl });
  await store.connect();
  await store.query("SET idle_in_transaction_session_timeout = '14s'; BEGIN; LOCK TABLE case_key");
  store.on('error', () => undefined);
  const readers = Promise.all(Array.from({ length: 30 }, identity));
  const stopped = await intake.act('mona.monitor', file, 'stop', { reasons: 'Her uncle waits for her at the airport.' });
  await readers;
  await store.end();
  expect([stopped.status, stopped.body.wordsLost]).toEqual([201, true]);
  await until(async () => (await identity()).status === 200);
  expect((await intake.act('mona.monitor', file, 'stop', { reasons: 'Her uncle.' })).body.wordsLost).toBe(false);
  expect((await intake.get('sara.senior', `/api/returns/${file.caseRef}`)).body.stops).toMatchObject([
    { reasons: null, unreadable: true },
    { reasons: 'Her uncle.', unreadable: false },
  ]);
});

test("a monitor's document request is no longer pending once the person is erased", async () => {
  const file = await intake.given();
  const { rows } = await intake.outside.query('SELECT evidence_id AS "evidenceId" FROM evidence WHERE return_id = $1 LIMIT 1', [
    file.returnId,
  ]);
  expect(
    (
      await intake.post('mona.monitor', `/api/returns/${file.caseRef}/document-calls`, {
        ...rows[0],
        reasons: 'Drawn in the sample of the month.',
      })
    ).status,
  ).toBe(201);
  await closed(file);
  expect((await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons: REASONS })).status).toBe(202);
  const waiting = async (): Promise<string> => (await intake.get('mona.monitor', '/api/document-calls')).text;
  expect(await waiting()).toContain(file.caseRef);
  await eraseDue();
  expect(await waiting()).not.toContain(file.caseRef);
});

test('logged changes name no sensitive fact, and after closing no key can confirm a guessed disclosure', async () => {
  const file = await registered({ lgbti: 'not-disclosed' });
  const facts = { lgbti: 'yes' };
  expect((await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { facts }, { revision: 1 })).status).toBe(200);
  const { rows } = await intake.outside.query(`SELECT detail FROM audit_entry WHERE subject = $1 AND detail ? 'changes'`, [file.caseRef]);
  const guess = async (): Promise<string> => {
    const vault = await intake.app.get(IdentityVault).openCase(file.returnId);
    const [exposedGroup, disclosures] = [vault.commitment('exposedGroup', 'yes'), vault.commitment('disclosures', facts)];
    return vault.commitment('special', { exposedGroup, disclosures });
  };
  const before = await guess();
  await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation: REASONS }, { revision: 2 });
  await eraseDue();
  expect(await guess()).not.toBe(before);
  expect(JSON.stringify(rows)).not.toMatch(/exposedGroup|disclosures/);
  expect(rows[0].detail.changes).toEqual({ special: [expect.any(String), before] });
});
