import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SIGNED } from '@safeguard/testing';
import { READ_BY_MONITORS } from '../../apps/console/src/shared/form/read-by-monitors.js';
import { IdentityVault } from '../../apps/intake/src/vault/identity-vault/identity-vault.service.js';
import { ActingIntake, REASONS } from '../../apps/intake/test/acting-intake.js';
import { everyAct } from '../../apps/intake/test/every-act.js';
import { readAsMonitor } from './monitor-reads.js';
import { OPERATIONS, resolved } from './operations.js';
import type { Schema } from './operations.js';

const SAMIRA = { names: [{ given: 'Samira', family: 'Quellhorn' }], documents: [{ kind: 'travel-document', number: 'AB1234567' }] };
const SAID = 'I spoke with Samira Quellhorn, passport AB 1234567.';
const MASKED = 'I spoke with [***], passport [***].';
const REVEALING = /samira|quellhorn|1234567/i;

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

async function done(...request: Parameters<ActingIntake['post']>) {
  const { status, body } = await intake.post(...request);
  expect([request[1], status < 300 || body]).toEqual([request[1], true]);
  return body;
}
const register = (...identities: object[]) =>
  done('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL' },
    persons: identities.map((identity, at) => ({ identity, ...(at > 0 && { role: 'accompanying', relation: 'child' }) })),
  });
async function liftStop(caseRef: string, reasons: string): Promise<void> {
  await done('olga.officer', `/api/returns/${caseRef}/stop`, { reasons: REASONS });
  const { revision } = (await intake.get('sara.senior', `/api/returns/${caseRef}`)).body;
  await done('sara.senior', `/api/returns/${caseRef}/stop/end`, { reasons }, { revision });
}
const shown = async (user: 'mona.monitor' | 'olga.officer', path: string) => JSON.stringify((await intake.get(user, path)).body);

/** Appends the name and the field's own tag to each free text of a body. */
function withName(value: unknown, schema: Schema, tag: (field: string) => string, field = ''): unknown {
  const { type, items, properties, maxLength = 0, allOf, pattern } = resolved(schema) as Schema & { allOf?: Schema[]; pattern?: string };
  if (allOf !== undefined) return withName(value, allOf[0], tag, field);
  if (Array.isArray(value)) return value.map((each) => withName(each, items ?? {}, tag, field));
  if (typeof value === 'string')
    return type === 'string' && maxLength >= 80 && !pattern && !['userId', 'email'].includes(field)
      ? `${value} ${SAID} ${tag(field)}`
      : value;
  if (typeof value !== 'object' || value === null || properties === undefined) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, withName(part, properties[name] ?? {}, tag, name)]));
}

test('a monitor reads no name in any text of any action, and the console knows each field that a monitor reads', async () => {
  const fields: string[] = [];
  const send = intake.send.bind(intake);
  intake.send = (method, user, path, body, sent) => {
    const operation = OPERATIONS.find(
      (each) => each.method === method && new RegExp(`^${each.path.replace(/{\w+}/g, '[^/]+')}$`).test(path),
    );
    const tag = (field: string): string => `#${String(fields.push(`${operation?.path ?? ''} ${field}`) - 1)}#`;
    const isLeftAlone = user === 'mona.monitor' || JSON.stringify(body).includes(SAID);
    return send(method, user, path, isLeftAlone ? body : (withName(body, operation?.body ?? {}, tag) as object), sent);
  };
  const bodies = {};
  for (const step of await everyAct(intake)) {
    const { status, body } = await step.send(bodies);
    expect([step.does, status < 300 || body]).toEqual([step.does, true]);
    bodies[step.does] = body;
    await intake.drain();
  }
  const { caseRef } = await register(SAMIRA);
  const { missionId } = await done('mona.monitor', '/api/missions', { caseRef });
  const { recommendationId } = await done('mona.monitor', '/api/recommendations', { missionId, text: REASONS });
  await done('mona.monitor', `/api/missions/${missionId}/report`, { summary: REASONS, issue: true });
  const answer = { answer: 'partly', reasons: REASONS, action: 'Ms Quellhorn gets a new escort.', actionDueOn: '2030-01-01' };
  await done('sara.senior', `/api/recommendations/${recommendationId}/answers`, answer);
  const order = { document: 'C 12/26', reasons: REASONS };
  const { suspensionId } = await done('sara.senior', '/api/suspensions', { source: 'court', country: 'TL', ...order });
  await done('sara.senior', `/api/suspensions/${suspensionId}/end`, order);
  intake.send = send;

  // Most of these cases were inserted without people, so the named person joins each of them now.
  const vault = intake.app.get(IdentityVault);
  const { rows: cases } = await intake.outside.query(`SELECT return_id, case_ref FROM planned_return`);
  for (const { return_id: returnId } of cases) {
    const personRef = randomUUID();
    await intake.outside.query(`INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'accompanying', guard_now())`, [
      personRef,
      returnId,
    ]);
    const sealed = (await vault.including(await vault.openPersons([]), [personRef])).encrypt(`person:${personRef}`, SAMIRA);
    await intake.outside.query('INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) VALUES ($1, $2, $3, guard_now())', [
      personRef,
      returnId,
      sealed,
    ]);
  }
  const [address, token] = [await intake.app.getUrl(), await intake.issuer.token('mona.monitor')];
  const answers = await readAsMonitor((path) => fetch(address + path, { headers: { authorization: `Bearer ${token}` } }), {
    caseRef: cases.map((each) => each.case_ref),
    journeyId: [bodies['plan a journey'].journeyId, bodies['plan a journey with another receiver'].journeyId],
    missionId: [missionId],
  });
  expect([...answers].flatMap(([path, text]) => (REVEALING.test(text) ? [path] : []))).toEqual([]);
  for (const page of [/\/timeline$/, /format=docx$/, /recommendations\/export$/, /suspensions$/, /missions\/[\w-]+$/])
    expect([page, [...answers].some(([path, text]) => page.test(path) && text.includes(MASKED))]).toEqual([page, true]);

  const read = new Set([...[...answers.values()].join().matchAll(/#(\d+)#/g)].map(([, tag]) => fields[Number(tag)]));
  const declared = Object.entries(READ_BY_MONITORS).flatMap(([path, names]) => names.map((name) => `${path} ${name}`));
  expect([...read].filter((field) => !declared.includes(field)).sort()).toEqual([]);
});

test('consent reveals only the person who gave it, until it is withdrawn', async () => {
  const { caseRef, persons } = await register(
    { names: [{ full: 'Irina Belmondo' }], birthDate: '1990' },
    { names: [{ full: 'Timur Okonedo' }], birthDate: '2021' },
  );
  const path = `/api/returns/${caseRef}`;
  const consent = { personRef: persons.find(({ role }) => role === 'principal').personRef, code: 'CN-06' };
  await liftStop(caseRef, 'Irina says that Timur is well again.');
  expect(await shown('olga.officer', `${path}/timeline`)).toContain('Irina says that Timur is well again.');
  await done('olga.officer', `${path}/consents`, { ...consent, given: true, ...SIGNED });
  expect(await shown('mona.monitor', `${path}/timeline`)).toContain('Irina says that [***] is well again.');
  await done('olga.officer', `${path}/consents`, { ...consent, given: false });
  expect(await shown('mona.monitor', `${path}/timeline`)).toContain('[***] says that [***] is well again.');
});

test('a corrected name and a relative on another return are masked too', async () => {
  const own = await register({ names: [{ full: 'Oksana Wertheim' }], birthDate: '1990' });
  const relative = await register({ names: [{ full: 'Bohdan Lysenko' }], birthDate: '1960' });
  const path = `/api/returns/${own.caseRef}`;
  await done('olga.officer', `${path}/family`, { with: relative.caseRef, reasons: REASONS });
  await liftStop(own.caseRef, 'Ms Wertheim travels with Bohdan after all.');
  const persons = [{ personRef: own.persons[0].personRef, identity: { names: [{ full: 'Oksana Marchuk' }], birthDate: '1990' } }];
  expect(
    (await intake.send('patch', 'sara.senior', path, { persons }, { revision: (await intake.get('sara.senior', path)).body.revision }))
      .status,
  ).toBe(200);
  expect(await shown('mona.monitor', `${path}/timeline`)).toContain('Ms [***] travels with [***] after all.');
});

test('a monitor cannot find out a name by writing guesses', async () => {
  const { caseRef } = await register({ names: [{ full: 'Leyla Dornbach' }] });
  const grounds = 'Is it Amina, Leyla, Maryam or Zahra?';
  await done('mona.monitor', `/api/returns/${caseRef}/objections`, { grounds });
  expect(await shown('mona.monitor', `/api/returns/${caseRef}`)).toContain(grounds);
});

test('a text is withheld if the name cannot be decrypted', async () => {
  const { caseRef, persons } = await register({ names: [{ full: 'Nadia Fennimore' }] });
  await liftStop(caseRef, 'I spoke with Nadia Fennimore today.');
  await intake.app.get(IdentityVault).destroyKeys([persons[0].personRef]);
  const timeline = await shown('mona.monitor', `/api/returns/${caseRef}/timeline`);
  expect(timeline).toContain('"reasons":"[***]"');
  expect(timeline).not.toContain('Fennimore');
});
