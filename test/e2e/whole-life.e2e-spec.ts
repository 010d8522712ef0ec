import { ALERT_CODES, messageOf, ReturnDeparted } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { StalledWork } from '@safeguard/messaging';
import { inFullRun, SIGNED, until } from '@safeguard/testing';
import { Probe } from '../../libs/messaging/test/harness.js';
import { ErasureWorker } from '../../apps/country-risk/src/erasure/erasure.worker.js';
import { AbsenceService } from '../../apps/notification/src/presence/absence.service.js';
import { baselineCase, caseOf, confirmed, dayFrom, flightToTirana, inState, ready, readyHigh, registered, requestFor } from './cases.js';
import { Mesh } from './mesh.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start();
});
afterAll(() => mesh.stop());

/** Moves the mesh to an instant of the future, days first so that timers run in their order. */
async function moveTo(instant: string): Promise<void> {
  const minutes = (Date.parse(instant) - mesh.clock.now().getTime()) / 60_000;
  await mesh.advance({ minutes });
}

// Before the other: after it a year has passed, and the destination's indicators are stale.
test('two people are needed where the level is high, and the first of them alone approves nothing', async () => {
  const { caseRef, factors } = await readyHigh(mesh);
  const approve = (answers: string[]) => ({
    outcome: 'approve',
    reasons: 'The file answers every factor and support is confirmed.',
    answers: answers.map((code) => ({ code, text: 'Answered by the safety plan agreed with the person.' })),
  });
  const first = await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve(factors), 2);
  expect({ status: first.status, body: first.body }).toMatchObject({ body: { state: 'ready-for-decision' } });
  const second = (user: DemoUserName) =>
    mesh.send(user, 'post', `/api/returns/${caseRef}/second-approval`, { reasons: 'I have read the file and the review myself.' }, 2);
  expect((await second('olga.officer')).body).toMatchObject({ status: 403, type: '/problems/forbidden' });
  expect((await second('omar.officer')).body).toMatchObject({ status: 403, type: '/problems/forbidden' });
  expect((await caseOf(mesh, caseRef)).body.state).toBe('ready-for-decision');
  expect((await second('sara.senior')).body).toMatchObject({ state: 'approved' });
  await told('mona.monitor', 'AL-48', caseRef);
});

/** Alerts that were told in this file: at its end, all there are. */
const heard = new Set<string>();

/** Waits until somebody whom it is for finds the alert in their list. */
async function told(user: DemoUserName, code: string, caseRef?: string): Promise<void> {
  const path = `/api/alerts?code=${code}&state=open,acknowledged,closed${caseRef === undefined ? '' : `&caseRef=${caseRef}`}`;
  await until(async () => ((await mesh.get(user, path)).body.items.length > 0 ? true : undefined), 60_000, `${code} for ${user}`);
  heard.add(code);
}

inFullRun('alerts go from their cause to the list of somebody they are for', async () => {
  const post = async (user: DemoUserName, path: string, body: object, revision?: number): Promise<void> => {
    const answer = await mesh.send(user, 'post', path, body, revision);
    if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
  };
  const at = (caseRef: string, what: string): string => `/api/returns/${caseRef}/${what}`;
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  // Of somebody else each time: open files of one person wait for each other.
  const baseline = () => baselineCase(mesh) as { evidence: { kind: string; validUntil: string | null }[]; facts: object };
  const counselled = baseline()
    .evidence.filter(({ kind }) => kind === 'EV-13')
    .map((each) => ({ ...each, validFrom: dayFrom(mesh, -10) }));

  const removal = {
    ...{ returnBasis: 'forced', identificationStatus: 'reasonable-grounds', reflectionStatus: 'not-offered', detained: 'yes' },
    ...{ returnDecision: 'issued', appealStatus: 'time-limit-running' },
  };

  // What a registration alone brings about.
  const registrations: readonly (readonly [code: string, user: DemoUserName, body: object])[] = [
    ['AL-01', 'mona.monitor', baseline()],
    ['AL-02', 'olga.officer', baselineCase(mesh, { facts: removal })],
    ['AL-03', 'sara.senior', { facts: { destinationCountry: 'AL', threatsReceived: 'yes' } }],
    ['AL-47', 'mona.monitor', baselineCase(mesh, { facts: { detained: 'yes' } })],
    [
      'AL-04',
      'mona.monitor',
      { ...baseline(), persons: [{ role: 'principal', ageBand: '12-15' }], facts: { ...baseline().facts, childSituation: 'with-parent' } },
    ],
    [
      'AL-05',
      'olga.officer',
      { ...baselineCase(mesh, { without: ['EV-17'] }), travelWindow: { earliest: dayFrom(mesh, 5), latest: dayFrom(mesh, 6) } },
    ],
    [
      'AL-25',
      'olga.officer',
      {
        ...baseline(),
        evidence: baseline().evidence.map((each) => (each.kind === 'EV-17' ? { ...each, validUntil: dayFrom(mesh, 10) } : each)),
      },
    ],
  ];
  for (const [code, user, body] of registrations) {
    const caseRef = await registered(mesh, body);
    await told(user, code, caseRef);
    if (code !== 'AL-04') continue;
    // No guardian is there before the child is registered.
    await post('olga.officer', at(caseRef, 'access'), { userId: mesh.userIdOf('gabor.guardian'), role: 'guardian' });
    expect((await mesh.get('gabor.guardian', `/api/returns/${caseRef}`)).status).toBe(200);
    await told('gabor.guardian', code, caseRef);
  }

  // A receiver of webhooks that is never there.
  const hook = await mesh.send('mona.monitor', 'post', '/api/webhooks', { url: 'https://monitors.invalid/hook' });
  await post('mona.monitor', '/api/subscriptions', { channel: 'webhook', webhookId: hook.body.webhookId as string });

  // Somebody who asks for mail and does not come back.
  await post('milan.monitor', '/api/subscriptions', { channel: 'email', address: 'milan@monitors.invalid' });

  // What somebody does or learns.
  const [lost, outside, missing, dead, withdrawn, silent, doubted] = await Promise.all(Array.from({ length: 7 }, () => registered(mesh, baseline()))) as [string, string, string, string, string, string, string]; // prettier-ignore
  const objected = silent;
  for (const caseRef of [lost, outside]) {
    await inState(mesh, caseRef, 'awaiting-support');
    await confirmed(mesh, caseRef);
    await inState(mesh, caseRef, 'ready-for-decision');
  }
  await post('olga.officer', at(lost, 'decision'), approve, 1);
  const { id } = await requestFor(mesh, lost);
  await post('carla.coordinator', `/api/support-requests/${id}/withdrawal`, { reason: 'conflict-of-interest' });
  await post('olga.officer', at(outside, 'departure-outside'), {
    by: 'police',
    knownThrough: 'representative',
    account: 'Put on a plane in the night.',
  });
  await post('mona.monitor', at(outside, 'stop'), { reasons: 'A court has just ordered that she stays.' });
  await post('olga.officer', at(missing, 'stop'), { reasons: 'Not at the shelter since yesterday.', cause: 'person-missing' });
  await post('olga.officer', at(dead, 'closing'), { reason: 'death', explanation: 'The hospital has told the representative.' }, 1);
  await post('mona.monitor', at(objected, 'objections'), { grounds: 'The region is not safe for this person.' });
  const facts = { consentStatus: 'withdrawn', disclosureToOrigin: 'without-consent' };
  const taken = await mesh.send(
    'olga.officer',
    'patch',
    `/api/returns/${withdrawn}`,
    { facts, act: { channel: 'phone', whose: 'person' } },
    1,
  );
  expect(taken.status).toBe(200);
  const debt = { ...baseline(), facts: { ...baseline().facts, debtOutstanding: 'yes' }, evidence: [...baseline().evidence, ...counselled] };
  const lifted = await registered(mesh, debt);
  await inState(mesh, lifted, 'blocked');
  const counselling = await mesh.rows<{ id: string }>(
    'intake',
    `SELECT evidence_id AS id FROM evidence JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'EV-13'`,
    [lifted],
  );
  const lift = { safeguard: 'SG-04', requestDocument: 'letter 12', representativeHeard: 'By phone on Monday, note on file.' };
  const reasons = 'The debt was paid off by a fund; the person asks for it in writing.';
  await post('sara.senior', at(lifted, 'lift'), { ...lift, reasons, counselling: counselling.map((each) => each.id) }, 1);
  const inGeorgia = await registered(mesh, baselineCase(mesh, { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB' } }));
  await inState(mesh, inGeorgia, 'awaiting-support');
  await post('ana.analyst', '/api/country-events', {
    country: 'GE',
    flag: 'crisisEvent',
    value: 'yes',
    source: 'invented for this test',
    from: dayFrom(mesh, 0),
  });
  await inState(mesh, doubted, 'awaiting-support');
  const [review] = await mesh.rows<{ id: string }>('country-risk', `UPDATE review_input SET input = replace(input, '"debtOutstanding":"no"', '"debtOutstanding":"yes"')
    FROM risk_review r WHERE r.case_ref = review_input.case_ref AND r.case_ref = $1 RETURNING r.review_id AS id`, [doubted]); // prettier-ignore
  await post('mona.monitor', `/api/risk-reviews/${review!.id}/replay`, {});
  const person = { role: 'principal', identity: { names: [{ given: 'Olena', family: 'Invented' }], birthDate: '1999-03-04' } };
  const [, again] = [await registered(mesh, { persons: [person] }), await registered(mesh, { persons: [person] })];
  await post('mona.monitor', at(again, 'emergency-access'), { reasons: 'Somebody has told the traffickers where she sleeps tonight.' });
  const lawyer = { userId: 'https://id.example|lawyer', role: 'representative' };
  await post('olga.officer', at(doubted, 'access'), lawyer);
  await post('sara.senior', at(doubted, 'access/end'), lawyer);
  const [{ personRef }] = (await caseOf(mesh, again)).body.persons;
  const word = { personRef, code: 'CN-06' };
  await post('olga.officer', at(again, 'consents'), { ...word, given: false });
  await post('sara.senior', at(again, 'consents'), { ...word, given: true, ...SIGNED });
  const examined = { kind: 'EV-17', basis: 'shown', issuerRole: 'physician' };
  await post('olga.officer', at(again, 'evidence'), { ...examined, outcome: 'adverse', validFrom: dayFrom(mesh, -1) });
  await post('olga.officer', at(again, 'evidence'), { ...examined, outcome: 'favourable', validFrom: dayFrom(mesh, 0) });
  const { caseRef: high, factors } = await readyHigh(mesh);
  const answers = factors.map((code) => ({ code, text: 'Answered by the safety plan agreed with the person.' }));
  await post('olga.officer', at(high, 'decision'), { ...approve, answers }, 2);
  const acts: readonly (readonly [code: string, user: DemoUserName, caseRef?: string])[] = [
    ['AL-07', 'mona.monitor', lost],
    ['AL-08', 'ana.analyst'],
    ['AL-10', 'olga.officer', lost],
    ['AL-11', 'sara.senior', objected],
    ['AL-13', 'mona.monitor', lifted],
    ['AL-14', 'mona.monitor', withdrawn],
    ['AL-15', 'olga.officer', withdrawn],
    ['AL-16', 'mona.monitor', outside],
    ['AL-20', 'mona.monitor', missing],
    ['AL-21', 'mona.monitor', dead],
    ['AL-23', 'ada.auditor'],
    ['AL-29', 'sara.senior', again],
    ['AL-30', 'dina.dpo', again],
    ['AL-31', 'mona.monitor', doubted],
    ['AL-35', 'mona.monitor', again],
    ['AL-36', 'sara.senior', outside],
    ['AL-37', 'mona.monitor', again],
    ['AL-39', 'selim.senior', lost],
  ];
  for (const alert of acts) await told(alert[1], alert[0], alert[2]);

  // A removal that an officer unsays.
  const unsaid = await ready(mesh);
  await post('olga.officer', at(unsaid, 'departure-outside'), { by: 'police', knownThrough: 'carrier', account: 'Put on a plane.' });
  await until(async () => (await mesh.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [unsaid])).length === 1);
  await post('olga.officer', at(unsaid, 'departure-aborted'), { reasons: 'She was taken off it again.' });
  await told('mona.monitor', 'AL-40', unsaid);
  await post('carla.coordinator', at(unsaid, 'concern'), { safety: 'threatened' });
  await told('sara.senior', 'AL-41', unsaid);

  // A message that its receivers cannot read.
  const unread = messageOf(ReturnDeparted, { caseRef: outside, authority: 'authority-north' } as ReturnDeparted);
  const probe = await Probe.open(mesh.broker);
  await probe.sendEvent(unread);
  await probe.close();
  await told('olga.officer', 'AL-33', outside);

  // Due work that has failed for ten minutes.
  const risk = mesh.within('country-risk');
  await mesh.rows('country-risk', 'ALTER TABLE erased_case RENAME told_at TO mislaid');
  for (let minute = 0; minute <= 11; minute += 1) {
    await risk.get(ErasureWorker).runDue();
    await risk.get(StalledWork).look();
  }
  await mesh.rows('country-risk', 'ALTER TABLE erased_case RENAME mislaid TO told_at');
  await told('otto.operator', 'AL-43');

  // A partner without an account says yes by telephone.
  const toVillage = { destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['ka', 'en'] } as const;
  const called = await registered(mesh, baselineCase(mesh, { facts: toVillage }));
  const { id: requestId, body: request } = await requestFor(mesh, called, 'leo.liaison');
  const { travelWindow } = (await caseOf(mesh, called)).body;
  await post('leo.liaison', `/api/support-requests/${requestId}/confirmation`, {
    services: request.services.map((service: { code: string }) => service.code),
    coversFrom: travelWindow.earliest,
    coversTo: travelWindow.latest,
    caseworker: 'Head of the house',
    alternate: 'Her deputy',
    onBehalf: { partnerId: request.partnerId, saidBy: 'Head of the house', channel: 'phone', numberCalled: '+995 32 0000000' },
  });
  await told('leo.liaison', 'AL-32'); // it names no case

  // An erasure that still waits when its case is open again: no call is quick enough to leave one.
  await mesh.rows('intake', `INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at, key_destroyed_at)
    SELECT case_ref, return_id, 'reports', 'request', 'dina.dpo', now(), now() FROM planned_return WHERE case_ref = $1`, [outside]); // prettier-ignore
  await mesh.rows('intake', `UPDATE erasure SET part = 'file', key_destroyed_at = NULL WHERE erasure_id = $1`, [outside]);

  // What time does, or a service that does not answer.
  const stranded = await ready(mesh);
  await mesh.stopService('country-risk');
  expect((await mesh.send('olga.officer', 'post', at(stranded, 'decision'), approve, 1)).status).toBe(503);
  await registered(mesh, baseline());
  await mesh.advance({ minutes: 61 });
  await told('olga.officer', 'AL-06', stranded);
  await told('otto.operator', 'AL-26');
  await told('dina.dpo', 'AL-38', outside);
  await mesh.startService('country-risk');
  await mesh.restartService('gateway');
  await mesh.advance({ hours: 12 });
  await told('olga.officer', 'AL-17', outside);
  await told('otto.operator', 'AL-28');
  await post('carla.coordinator', at(outside, 'arrival'), { condition: 'safe', at: mesh.clock.now().toISOString() });
  await post('carla.coordinator', at(outside, 'concern'), { safety: 'threatened', retrafficking: 'none' });
  await told('mona.monitor', 'AL-19', outside);
  await mesh.advance({ days: 8 });
  await told('olga.officer', 'AL-09', silent);
  await told('sara.senior', 'AL-24', high);
  await mesh.advance({ days: 8 });
  await told('mona.monitor', 'AL-12', objected);
  await mesh.advance({ days: 30 });
  await told('carla.coordinator', 'AL-18', outside);
  const visits = (await mesh.get('carla.coordinator', '/api/follow-ups')).body.items as { caseRef: string; followUpId: string }[];
  const noMore = { contact: 'call', safety: 'safe', retrafficking: 'none', wish: 'stop', action: 'more-support' };
  await post('carla.coordinator', `/api/follow-ups/${visits.find(({ caseRef }) => caseRef === outside)!.followUpId}/report`, noMore);
  await told('mona.monitor', 'AL-44', outside);
  await told('olga.officer', 'AL-45', outside);
  await mesh.within('notification').get(AbsenceService).look();
  await told('otto.operator', 'AL-34');
});

test('V-0 from registration to closing: approved, told, waited for, checked, rebooked, departed, met, followed up, closed', async () => {
  // Months have passed: without this month's values of the destination nobody would leave, and rightly.
  await mesh.restartService('country-risk');
  const caseRef = await ready(mesh);
  const revision = 1;
  const act = async (user: DemoUserName, path: string, body: object, expected: object): Promise<void> => {
    const answer = await mesh.send(user, 'post', `/api/returns/${caseRef}/${path}`, body, revision);
    expect({ path, status: answer.status, body: answer.body }).toMatchObject({ path, ...expected });
  };
  const { body: planned } = await caseOf(mesh, caseRef);
  const { earliest } = planned.travelWindow as { earliest: string };
  const dayAfter = new Date(Date.parse(`${earliest}T00:00:00Z`) + 86_400_000).toISOString().slice(0, 10);

  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  await act('olga.officer', 'decision', approve, { body: { state: 'approved' } });
  await act(
    'olga.officer',
    'notified',
    { told: ['person'], language: 'sq', understood: true, copyHandedOver: true, interpreter: 'register 14' },
    { body: { state: 'approved' } },
  );
  // T-08 is not over: nobody leaves the day after.
  await mesh.advance({ days: 1 });
  const obstacles = expect.arrayContaining([{ guard: 'G-12', code: 'T-08' }]);
  await act('olga.officer', 'departure', {}, { status: 409, body: { obstacles } });

  const journey = await mesh.send('olga.officer', 'post', '/api/journeys', { legs: [flightToTirana(earliest, 18)], returns: [caseRef] });
  expect(journey.status).toBe(201);

  // The day before the window: T-08 has passed, the four re-checks are recorded.
  await moveTo(`${earliest}T06:00:00Z`);
  for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan']) {
    await act('olga.officer', 'rechecks', { kind, outcome: 'holds' }, { body: { state: 'approved' } });
  }
  // The flight is moved to the next morning, inside the window: no revision, nothing decided again.
  const rebooked = await mesh.send(
    'olga.officer',
    'patch',
    `/api/journeys/${journey.body.journeyId}`,
    { legs: [flightToTirana(dayAfter, 9)], reason: 'Flight cancelled by the carrier.' },
    1,
  );
  expect(rebooked.status).toBe(200);
  expect((await caseOf(mesh, caseRef)).body).toMatchObject({ revision, state: 'approved' });
  await told('olga.officer', 'AL-27', caseRef);

  await moveTo(rebooked.body.departsAt as string);
  // The plan is another one than was looked at.
  await act('olga.officer', 'departure', {}, { status: 409 });
  await act('olga.officer', 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' }, { body: { state: 'approved' } });
  // Whoever waits at the other end says itself that somebody will be there at the new hour.
  await act('olga.officer', 'departure', {}, { status: 409, body: { obstacles: [{ code: 'arrival-hour' }] } });
  await mesh.settled();
  const { body: requests } = await mesh.get('carla.coordinator', '/api/support-requests');
  type Request = { readonly supportRequestId: string; readonly caseRef?: string; readonly arrivalHour: { readonly arrivesAt: string } };
  const { supportRequestId, arrivalHour } = (requests.items as Request[]).find((each) => each.caseRef === caseRef)!;
  const yes = { arrivesAt: arrivalHour.arrivesAt, answer: 'accepted' };
  const accepted = await mesh.send('carla.coordinator', 'post', `/api/support-requests/${supportRequestId}/arrival-hour`, yes);
  expect(accepted.body).toMatchObject({ state: 'accepted' });
  await until(async () => (await mesh.rows('intake', 'SELECT FROM support_confirmation WHERE accepted_arrival_at IS NOT NULL')).length > 0);
  await act('olga.officer', 'departure', {}, { body: { state: 'departed' } });

  // The partner that leads meets the person, and only it may say so.
  await until(async () => (await mesh.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
  await moveTo(rebooked.body.arrivesAt as string);
  const arrival = { condition: 'safe', at: mesh.clock.now().toISOString() };
  expect((await mesh.send('celia.coordinator', 'post', `/api/returns/${caseRef}/arrival`, arrival)).status).toBe(404);
  const arrived = await mesh.send('carla.coordinator', 'post', `/api/returns/${caseRef}/arrival`, arrival);
  expect(arrived.body).toMatchObject({ state: 'confirmed' });
  await inState(mesh, caseRef, 'arrived');

  // Follow-ups at 1, 3, 6 and 12 months (T-11), each when it is due.
  expect(arrived.body.followUps).toHaveLength(4);
  for (const dueAt of arrived.body.followUps as string[]) {
    await moveTo(dueAt);
    const { body: list } = await mesh.get('carla.coordinator', '/api/follow-ups');
    const { followUpId } = (list.items as { caseRef: string; followUpId: string }[]).find((each) => each.caseRef === caseRef)!;
    const report = {
      contact: 'in-person',
      safety: 'safe',
      retrafficking: 'none',
      housing: 'stable',
      income: 'fragile',
      rating: 4,
      wish: 'go-on',
    };
    const recorded = await mesh.send('carla.coordinator', 'post', `/api/follow-ups/${followUpId}/report`, report);
    expect({ status: recorded.status, body: recorded.body }).toMatchObject({ status: 201 });
    await inState(mesh, caseRef, 'in-follow-up');
  }
  const looks = `SELECT FROM audit_entry WHERE action = 'follow-up.read' AND actor LIKE '%carla%' AND detail -> 'shown' ? $1`;
  expect(await mesh.rows('reintegration-partner', looks, [caseRef])).toHaveLength(1); // four looks within the hour of this machine
  const timeline = async (): Promise<{ entries: { kind: string }[] }> =>
    (await mesh.get('mona.monitor', `/api/returns/${caseRef}/timeline?limit=100`)).body;
  await until(async () => (await timeline()).entries.filter(({ kind }) => kind === 'arrival-follow-up').length === 4);
  // Whoever follows an alarm to the case reads there what was reported, and whom to ask.
  expect((await mesh.send('carla.coordinator', 'post', `/api/returns/${caseRef}/concern`, { safety: 'threatened' })).status).toBe(201);
  const danger = await until(async () => (await timeline()).entries.find(({ kind }) => kind === 'arrival-concern'));
  expect(danger).toMatchObject({ changed: { safety: 'threatened', organisation: 'ngo-harbour' } });
  await told('ana.analyst', 'AL-42');
  await act(
    'sara.senior',
    'closing',
    { reason: 'follow-up-complete', explanation: 'The plan was followed to its end.' },
    { body: { state: 'closed' } },
  );

  // Whoever reads the timeline can tell it again, and the monitor reads it without a name.
  const entries = await timeline();
  const kinds = entries.entries.map(({ kind }) => kind);
  for (const kind of ['submit', 'approve', 'notify', 'plan-journey', 'recheck', 'change-journey', 'depart', 'arrival-confirmed', 'close'])
    expect(kinds).toContain(kind);
  expect(JSON.stringify(entries)).not.toContain('olga');

  // The person may have all of it: also what the partner found, and who waited where.
  const exported = await mesh.get('dina.dpo', `/api/returns/${caseRef}/subject-export`);
  const [file] = exported.body.files;
  expect(file.afterReturn.map(({ what }: { what: string }) => what)).toEqual(['arrival', ...Array<string>(4).fill('follow-up'), 'concern']);
  expect(file.afterReturn[1]).toMatchObject({ month: 1, safety: 'safe', housing: 'stable', rating: 4 });
  expect(file.journeys[0].legs[0].contact).toBeDefined();
  // What was needed, whom it was asked of, and why the return was judged as it was.
  for (const entry of [
    { what: 'need', gender: 'feminine', languages: ['sq', 'en'] },
    { what: 'asked', partner: expect.any(String), answerBy: expect.any(String) },
    { what: 'promise', lead: true },
  ])
    expect(file.support).toContainEqual(expect.objectContaining(entry));
  const supported = expect.objectContaining({
    code: 'SG-34',
    question: expect.any(String),
    applies: expect.objectContaining({ holds: true }),
  });
  expect(file.reviews[0]).toMatchObject({ levels: { overall: expect.any(String) }, safeguards: expect.arrayContaining([supported]) });
  // To read it is in her own language, every field of it.
  const { text: page } = await mesh.get('dina.dpo', `/api/returns/${caseRef}/subject-export/page`);
  expect(page).toContain('<html lang="sq" dir="ltr">');
  expect(page).not.toContain('<span lang="en">');
});

inFullRun('AL-22: after years without a newer edition the analysts are told', async () => {
  // An earlier test restarted country-risk on a new port.
  await mesh.restartService('gateway');
  const source = { publisher: 'Test', edition: '1', referencePeriod: 'last year', licence: 'none', source: 'invented for this test' };
  const figure = { ...source, indicator: 'ucdp-deaths', value: '0', referenceEnd: dayFrom(mesh, -30) };
  expect((await mesh.send('ana.analyst', 'post', '/api/countries/AL/indicators', figure)).status).toBe(201);
  await mesh.advance({ days: 730 });
  await mesh.restartService('country-risk');
  await until(async () => JSON.stringify((await mesh.get('ana.analyst', '/api/alerts?code=AL-22')).body).includes('ucdp-deaths'), 60_000);
  await told('ana.analyst', 'AL-22');
});

inFullRun('AL-50, AL-51: a weak match with another authority, and two people who free the case from its stop', async () => {
  const send = (user: DemoUserName, path: string, body: object) => mesh.send(user, 'post', `/api/returns${path}`, body);
  const born = (birthDate: string) => ({ persons: [{ identity: { names: [{ given: 'Thi Lan', family: 'Nguyen' }], birthDate } }] });
  const reasons = 'Invented: the photographs show two people.';
  const { body: theirs } = await send('oskar.officer', '', born('1995-03-04'));
  await send('oskar.officer', `/${theirs.caseRef}/stop`, { reasons });
  const caseRef = await registered(mesh, born('1995-10-24'));
  await told('sara.senior', 'AL-51', caseRef);
  const [{ matchId }] = (await mesh.get('olga.officer', `/api/returns/${caseRef}/identity-matches`)).body.items;
  for (const user of ['olga.officer', 'sara.senior'] as const)
    await send(user, `/${caseRef}/identity-matches/${matchId}/decision`, { answer: 'different', reasons });
  await told('mona.monitor', 'AL-50', caseRef);
});

inFullRun('AL-52 to AL-55: a referral, its match with a return, a limitation date and the end of the reflection period', async () => {
  const identity = { names: [{ given: 'Referred', family: 'Invented-Alerts' }], birthDate: '1990-02-03' };
  const form = { encounteredAt: `${dayFrom(mesh, -1)}T00:00:00Z`, ageGroup: 'adult', consent: 'given', identity };
  const { referralId } = (await mesh.send('fiona.responder', 'post', '/api/referrals', form)).body;
  const add = (user: DemoUserName, path: string, body: object) => mesh.send(user, 'post', `/api/referrals/${referralId}/${path}`, body);
  await told('ida.identifier', 'AL-52', referralId);
  await registered(mesh, { persons: [{ identity }] });
  await told('mona.monitor', 'AL-53', referralId);
  await add('ida.identifier', 'invitations', { userId: mesh.userIdOf('rita.representative'), role: 'representative' });
  await add('rita.representative', 'claims', { route: 'civil', country: 'GE', currency: 'GEL', limitationDate: dayFrom(mesh, 60) });
  await told('rita.representative', 'AL-55', referralId);
  await mesh.advance({ days: 25 });
  await told('rita.representative', 'AL-54', referralId);
});

inFullRun('AL-46: leaving demonstration mode alerts the operator', async () => {
  await mesh.restartService('country-risk', { COUNTRY_RISK_DEMONSTRATION: 'false' });
  await told('otto.operator', 'AL-46');
});

/** The specs of assistance, transnational packages, reception, stops, disqualification and refusal raise these. */
const RAISED_ELSEWHERE = [
  'AL-56',
  'AL-57',
  'AL-58',
  'AL-59',
  'AL-60',
  'AL-61',
  'AL-62',
  'AL-63',
  'AL-64',
  'AL-65',
  'AL-66',
  'AL-67',
  'AL-68',
  'AL-69',
  'AL-70',
  'AL-71',
  'AL-72',
  'AL-73',
  'AL-74',
  'AL-75',
  'AL-76',
  'AL-77',
  'AL-78',
  'AL-79',
  'AL-80',
  'AL-81',
  'AL-82',
  'AL-83',
  'AL-84',
  'AL-85',
  'AL-86',
  'AL-87',
  'AL-88',
  'AL-89',
  'AL-90',
  'AL-93',
  'AL-94',
  'AL-95',
  'AL-96',
  'AL-97',
  'AL-98',
];

inFullRun('no alert of the catalogue was left out, apart from those that other specs raise', () => {
  expect([...heard].sort()).toEqual(ALERT_CODES.filter((code) => !RAISED_ELSEWHERE.includes(code)).sort());
});
