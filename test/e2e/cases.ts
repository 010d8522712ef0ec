import { randomInt } from 'node:crypto';
import { baselineEvidence, baselineFacts, SIGNED, until } from '@safeguard/testing';
import type { EvidenceKind, Facts } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import type { Answer, Mesh } from './mesh.js';

/** A day so many days from the mesh's today. */
export function dayFrom(mesh: Mesh, days: number): string {
  return new Date(mesh.clock.now().getTime() + days * 86_400_000).toISOString().slice(0, 10);
}

const CONSONANTS = 'bdfgklmnprstvz';
/** Somebody nobody else is: files of one person are found, and wait for each other. */
export function somebody(birthDate = '2001-05-06'): object {
  const word = (length: number): string => Array.from({ length }, () => `${CONSONANTS.charAt(randomInt(CONSONANTS.length))}a`).join('');
  // A shared given name with the same birthday would make every pair a candidate to score.
  return { names: [{ given: `Invented${word(5)}`, family: word(9) }], birthDate };
}

/** V-0 of apps/country-risk/rulebook/cases/worked.yaml, to a demonstration destination, as an officer registers it. */
export function baselineCase(mesh: Mesh, overrides: { facts?: Facts; without?: readonly EvidenceKind[] } = {}): object {
  return {
    facts: baselineFacts({
      destinationCountry: 'AL',
      destinationRegion: 'AL-11',
      languages: ['sq', 'en'],
      gender: 'feminine',
      ...overrides.facts,
    }),
    persons: [{ role: 'principal', ageBand: '21-29', identity: somebody() }],
    evidence: baselineEvidence(dayFrom(mesh, 0), overrides.without),
    travelWindow: { earliest: dayFrom(mesh, 21), latest: dayFrom(mesh, 23) },
  };
}

/** The one leg of a journey to the destination of the baseline; `hour` is local. */
export function flightToTirana(day: string, hour: number): object {
  const at = (hours: number): string => `${day}T${String(hours).padStart(2, '0')}:00`;
  return {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'TIA', toCountry: 'AL', toRegion: 'AL-11' },
    ...{ departsLocal: at(hour), departsZone: 'Europe/Vienna', arrivesLocal: at(hour + 2), arrivesZone: 'Europe/Tirane' },
    carrier: 'XX 123',
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  };
}

/** Registers a case and gives its reference. */
export async function registered(mesh: Mesh, body: object): Promise<string> {
  const response = await mesh.send('olga.officer', 'post', '/api/returns', body);
  if (response.status !== 201) throw new Error(`not registered: ${JSON.stringify(response.body)}`);
  return (response.body as { caseRef: string }).caseRef;
}

export async function caseOf(mesh: Mesh, caseRef: string): Promise<Answer> {
  return mesh.get('olga.officer', `/api/returns/${caseRef}`);
}

/** The case in this state, once the risk review, the support request and the alerts have all caught up with it. */
export async function inState(mesh: Mesh, caseRef: string, state: string): Promise<Answer['body']> {
  return until(
    async () => {
      await mesh.settled();
      const { body } = await caseOf(mesh, caseRef);
      return body.state === state ? body : undefined;
    },
    60_000,
    `${caseRef} to be ${state}`,
  );
}

/** Says something of a vetted partner that takes two operators. */
export async function changedByTwo(
  mesh: Mesh,
  partner: { readonly partnerId: string; readonly version: number },
  change: object,
): Promise<void> {
  const path = `/api/partners/${partner.partnerId}`;
  const { body } = await mesh.send('otto.operator', 'patch', path, change, partner.version);
  const { status } = await mesh.send('odile.operator', 'patch', path, { status: 'vetted' }, Number(body.version));
  if (status !== 200) throw new Error(`not changed: ${JSON.stringify(body)}`);
}

/** The support request for the current revision, as the partner's coordinator finds it. */
export async function requestFor(
  mesh: Mesh,
  caseRef: string,
  coordinator: DemoUserName = 'carla.coordinator',
): Promise<{ id: string; body: Answer['body'] }> {
  await mesh.settled();
  const [row] = await until(async () => {
    const rows = await mesh.rows<{ id: string }>(
      'reintegration-partner',
      'SELECT support_request_id AS id FROM support_request WHERE case_ref = $1 ORDER BY revision DESC LIMIT 1',
      [caseRef],
    );
    return rows.length > 0 ? rows : undefined;
  });
  const id = row!.id;
  const body = await until(async () => {
    const response = await mesh.get(coordinator, `/api/support-requests/${id}`);
    return response.status === 200 ? response.body : undefined;
  });
  return { id, body };
}

/** The partner confirms everything that is asked for, for the whole window. */
export async function confirmed(mesh: Mesh, caseRef: string, coordinator: DemoUserName = 'carla.coordinator'): Promise<void> {
  const { id, body } = await requestFor(mesh, caseRef, coordinator);
  const { body: planned } = await caseOf(mesh, caseRef);
  const answer = await mesh.send(coordinator, 'post', `/api/support-requests/${id}/confirmation`, {
    services: body.services.map((service: { code: string }) => service.code),
    coversFrom: planned.travelWindow.earliest,
    coversTo: planned.travelWindow.latest,
    caseworker: 'Caseworker on duty',
    alternate: 'Alternate on duty',
  });
  if (answer.status !== 201) throw new Error(`not confirmed: ${JSON.stringify(answer.body)}`);
}

/** The person concerned agrees that the partner at the destination is told name and contact (CN-02). */
export async function agreedToHandover(mesh: Mesh, caseRef: string): Promise<void> {
  const { body } = await caseOf(mesh, caseRef);
  const [principal] = body.persons as readonly { personRef: string }[];
  const whose = body.facts.isChild === 'yes' ? 'guardian' : 'person';
  const consent = { personRef: principal?.personRef, code: 'CN-02', given: true, language: 'sq', ...SIGNED, whose };
  const answer = await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/consents`, consent);
  if (answer.status !== 201) throw new Error(`not agreed: ${JSON.stringify(answer.body)}`);
}

/** A case that nothing stands in the way of. */
export async function ready(mesh: Mesh, body: object = baselineCase(mesh)): Promise<string> {
  const caseRef = await registered(mesh, body);
  await agreedToHandover(mesh, caseRef);
  await inState(mesh, caseRef, 'awaiting-support');
  await confirmed(mesh, caseRef);
  await inState(mesh, caseRef, 'ready-for-decision');
  return caseRef;
}

/** Somebody for whom support is promised is put on the way before the day: the partner waits for them. */
export async function takenAway(mesh: Mesh, caseRef: string, happenedAt?: string): Promise<void> {
  const outside = { by: 'police', knownThrough: 'representative', account: 'Put on a plane in the night.', happenedAt };
  const { status } = await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/departure-outside`, outside);
  expect(status).toBeLessThan(300);
  await until(async () => (await mesh.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
}

/** One grave factor (threats received) with the file that answers it: level high, four eyes (docs/concepts/decisions.md). */
export async function readyHigh(mesh: Mesh): Promise<{ caseRef: string; factors: string[] }> {
  const today = dayFrom(mesh, 0);
  const record = (kind: string, basis: string, issuerRole: string) => ({
    kind,
    outcome: 'favourable',
    basis,
    issuerRole,
    validFrom: today,
    validUntil: dayFrom(mesh, 29),
  });
  const base = baselineCase(mesh, { facts: { threatsReceived: 'yes' } }) as { evidence: object[] };
  const more = [record('EV-02', 'shown', 'counsellor'), record('EV-31', 'shown', 'nrm-lead')];
  const caseRef = await registered(mesh, { ...base, evidence: [...base.evidence, ...more] });
  expect((await inState(mesh, caseRef, 'blocked')).reasons).toContain('SG-44');
  // The senior note is written by a senior officer, in the own account; nobody else's paper will do.
  const note = { ...record('EV-34', 'issued', 'senior-officer'), safeguards: ['SG-44'] };
  const evidence = (user: DemoUserName, given: object) =>
    mesh.send(user, 'post', `/api/returns/${caseRef}/evidence`, { evidence: [given] }, 1);
  expect((await evidence('olga.officer', { ...note, basis: 'shown' })).status).toBe(422);
  expect((await evidence('olga.officer', note)).status).toBe(422);
  const written = await evidence('selim.senior', note);
  expect({ status: written.status, body: written.body }).toMatchObject({ status: 201 });
  await inState(mesh, caseRef, 'awaiting-support');
  await confirmed(mesh, caseRef);
  await inState(mesh, caseRef, 'ready-for-decision');
  const [review] = await mesh.rows<{ factors: string[] }>(
    'intake',
    'SELECT factors FROM risk_review JOIN planned_return USING (return_id) WHERE case_ref = $1',
    [caseRef],
  );
  return { caseRef, factors: review!.factors };
}

/** The first visit to somebody who has just arrived is due, while everybody stays signed in. */
export async function firstVisitDue(mesh: Mesh, caseRef: string): Promise<void> {
  const due = 'UPDATE follow_up SET due_at = $2 WHERE case_ref = $1 AND position = 1 RETURNING due_at';
  await until(async () => (await mesh.rows('reintegration-partner', due, [caseRef, mesh.clock.now()])).length > 0);
}
