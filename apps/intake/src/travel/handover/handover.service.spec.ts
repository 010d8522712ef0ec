import { ArrivalMissed, AttentionCleared, AttentionRaised, messageOf, ReturnApproved, SupportConfirmed } from '@safeguard/contracts';
import { Portions } from '@safeguard/platform';
import { until, testNow } from '@safeguard/testing';
import type pg from 'pg';
import { APPROVE } from '../../../test/acting-intake.js';
import { addPerson, Connections, dayFromNow } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import {
  born,
  IDENTITY,
  intake,
  read,
  registered,
  revise,
  recordConsent,
  setUpHandovers,
  somebody,
  TO_DELETE,
  withdrawalAlertsOf,
} from '../../../test/handover-setup.js';
import type { Registered } from '../../../test/handover-setup.js';
import { confirmationMessage, lapseMessage, received, withdrawalMessage } from '../../../test/running-intake.js';
import { BASELINE_SERVICES } from '../../../test/snapshots.js';
import { ArrivalService } from '../../case/projections/arrival/arrival.service.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';

setUpHandovers();

const extent = (user: Parameters<typeof read>[0], file: CaseFile) => intake.get(user, `/api/returns/${file.caseRef}/handover/extent`);
const accesses = async (file: CaseFile) =>
  (
    await intake.outside.query(
      `SELECT detail ->> 'outcome' AS outcome FROM audit_entry WHERE subject = $1 AND action = 'handover.read' ORDER BY audit_entry_id`,
      [file.caseRef],
    )
  ).rows.map(({ outcome }: { outcome: string }) => outcome);

test('shows the leading partner name and contact after approval, and audits it', async () => {
  const file = await registered();
  const early = await read('carla.coordinator', file);
  expect([early.status, early.body.type, early.body.reasons]).toEqual([409, '/problems/handover-closed', ['not-approved']]);
  expect(JSON.stringify(early.body)).not.toContain('Invented');

  await intake.act('omar.officer', file, 'decision', APPROVE);
  const open = await read('casper.caseworker', file);
  expect(open.status).toBe(200);
  expect(open.headers['cache-control']).toBe('no-store');
  expect(open.body).toMatchObject({
    caseRef: file.caseRef,
    persons: [{ role: 'principal', ageBand: '21-29', names: IDENTITY.names, contact: IDENTITY.contact }],
    languages: ['fr'],
    services: BASELINE_SERVICES,
    journeys: [],
    diversion: null,
  });
  for (const secret of ['2001-02-03', 'X 000 000', 'passport', 'RF-', 'trafficker'])
    expect(JSON.stringify(open.body)).not.toContain(secret);
  // Checking whether the handover may still be shown does not count as an access.
  const extentNow = async () => (await extent('casper.caseworker', file)).body;
  expect(await extentNow()).toEqual({ extent: open.body.extent, inEmergency: [], receiverAwaited: false });
  expect(await accesses(file)).toEqual(['handover-closed', 'read']);
  await recordConsent(file, 'CN-04', true);
  const withHistory = await extentNow();
  expect(withHistory.extent).not.toBe(open.body.extent);

  // A person removed from the return is no longer in the handover.
  const left = await addPerson(intake.acts, file);
  expect((await read('carla.coordinator', file)).body.persons).toHaveLength(2);
  expect(await extentNow()).not.toEqual(withHistory);
  await intake.outside.query('UPDATE person SET left_at = now() WHERE person_ref = $1', [left]);
  expect((await read('carla.coordinator', file)).body.persons).toHaveLength(1);

  await intake.act('mona.monitor', file, 'stop', { reasons: 'Wait.' }, {});
  expect((await read('carla.coordinator', file)).body).toMatchObject({ reasons: ['not-approved'] });
  expect(await extentNow()).toEqual({ extent: null, inEmergency: [], receiverAwaited: false });
});

test('refuses everybody but the leading partner', async () => {
  const file = await registered();
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('celia.coordinator', file)).status).toBe(404);
  expect((await extent('celia.coordinator', file)).status).toBe(404);
  await intake.outside.query(
    `INSERT INTO support_confirmation SELECT gen_random_uuid(), return_id, version, status, support_request_id, revision, partner_id, 'ngo-lighthouse',
       '{SV-16}', covers_from, covers_to, country, region, valid_until, false, ended_at, end_reason, received_at FROM support_confirmation WHERE return_id = $1`,
    [file.returnId],
  );
  expect((await read('celia.coordinator', file)).body).toMatchObject({ type: '/problems/not-leading' });
  expect((await extent('celia.coordinator', file)).body).toEqual({ extent: null, inEmergency: [], receiverAwaited: false });
  for (const user of ['olga.officer', 'mona.monitor', 'leo.liaison', 'otto.operator'] as const)
    expect((await read(user, file)).status).toBe(403);
});

test('hides a flight from which the person was removed', async () => {
  const [file, other] = [await registered({ transitCountries: [] }), await intake.given({ confirmed: [] })];
  const day = dayFromNow(21);
  const leg = {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'LOS', toCountry: 'NG', carrier: 'XX 1' },
    ...{ departsLocal: `${day}T10:00`, departsZone: 'UTC', arrivesLocal: `${day}T17:00`, arrivesZone: 'UTC' },
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  };
  const planned = await intake.post('olga.officer', '/api/journeys', { legs: [leg], returns: [file.caseRef, other.caseRef] });
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).body.journeys).toHaveLength(1);
  // The transfer is refused, because the other authority could not change the journey.
  await intake.get('oskar.officer', '/api/returns');
  const handed = await intake.act('sara.senior', file, 'hand-over', { to: 'authority-south', reasons: 'She lives in the south by now.' });
  expect(handed.body).toMatchObject({ type: '/problems/not-handed-over', detail: expect.stringContaining('journey') });
  await intake.send('patch', 'olga.officer', `/api/journeys/${planned.body.journeyId}`, { returns: [other.caseRef] }, { revision: 1 });
  expect((await read('carla.coordinator', file)).body.journeys).toEqual([]);
});

const flightTo = (to: string, day: string) => ({
  ...{ from: 'VIE', fromCountry: 'AT', to, toCountry: 'NG', carrier: 'XX 1' },
  ...{ departsLocal: `${day}T10:00`, departsZone: 'UTC', arrivesLocal: `${day}T17:00`, arrivesZone: 'UTC' },
  contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
});

test('shows the journey that was taken when two journeys have the same arrival time', async () => {
  const file = await registered({ returnBasis: 'forced', transitCountries: [] });
  const day = dayFromNow(21);
  const plan = async (to: string): Promise<string> => {
    const leg = flightTo(to, day);
    return (await intake.post('olga.officer', '/api/journeys', { legs: [leg], returns: [file.caseRef] })).body.journeyId as string;
  };
  const alerts = async () => (await read('carla.coordinator', file)).body.journeys.map(({ journeyId }: { journeyId: string }) => journeyId);
  const [other, taken] = [await plan('LOS'), await plan('KAN')];
  await intake.act('omar.officer', file, 'decision', APPROVE);
  await intake.act('olga.officer', file, 'notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true });
  expect(await alerts()).toEqual([other, taken]);
  // An open page can detect each change by comparing only the `extent` token.
  const extents: string[] = [];
  const hasNewExtent = async (): Promise<void> => {
    const now = (await extent('carla.coordinator', file)).body.extent as string;
    expect((await read('carla.coordinator', file)).body.extent).toBe(now);
    expect(extents).not.toContain(now);
    extents.push(now);
  };
  await hasNewExtent();
  await intake.send('patch', 'olga.officer', `/api/journeys/${other}`, { legs: [flightTo('PHC', day)] }, { revision: 1 });
  await hasNewExtent();
  try {
    await intake.clock.moveTo(new Date(`${day}T10:00:00Z`));
    for (const kind of ['fitness', 'litigation', 'papers-and-plan'])
      await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    await intake.act('carla.coordinator', file, 'handover/receiver', { journeyId: taken, version: 1, answer: 'accepted' }, {});
    expect((await intake.act('olga.officer', file, 'departure', { journeyId: taken })).body).toMatchObject({ state: 'departed' });
    expect(await alerts()).toEqual([taken]);
    await hasNewExtent();
    const cancelled = await intake.send('delete', 'olga.officer', `/api/journeys/${taken}`, { reason: 'Others stay.' }, { revision: 1 });
    expect([cancelled.status, await alerts()]).toEqual([200, [taken]]);
    const scheduledArrivalAt = `${day}T20:00:00.000Z`;
    for (const place of ['ACC', 'ABV']) {
      await intake.act('olga.officer', file, 'diverted', { reasons: 'Weather.', place, scheduledArrivalAt }, {});
      await hasNewExtent();
    }
    expect((await read('carla.coordinator', file)).body.diversion).toEqual({ place: 'ABV', scheduledArrivalAt });
  } finally {
    await intake.clock.moveTo(testNow());
  }
});

describe('with a flight booked', () => {
  let day: string;
  async function booked(companions: readonly object[] = []): Promise<Registered> {
    const file = await registered({ returnBasis: 'forced', transitCountries: [], dependentChildren: undefined }, companions);
    day = dayFromNow(21); // Computed after the travel window, because midnight may pass during a run.
    await intake.post('olga.officer', '/api/journeys', { legs: [flightTo('LOS', day)], returns: [file.caseRef] });
    await intake.act('omar.officer', file, 'decision', APPROVE);
    return file;
  }
  afterEach(() => intake.clock.moveTo(testNow()));

  test('alerts the partner to an earlier removal and hides the flight', async () => {
    const file = await booked();
    await intake.act('olga.officer', file, 'departure-outside', { by: 'police', knownThrough: 'person', account: 'In the night.' }, {});
    expect((await read('carla.coordinator', file)).body.journeys).toEqual([]);
    const audience = expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]);
    expect(await intake.alert('AL-27', file)).toMatchObject({ severity: 'critical', reasons: ['left-unplanned'], audience });
  });

  test('stays open after closing while visits are due, but withholds a dead principal’s data', async () => {
    const closed = async (reason: string, hasLeft: boolean) => {
      const identity = { names: [{ full: 'Little Madeup' }], birthDate: dayFromNow(-born) };
      const file = await booked([{ role: 'accompanying', relation: 'child', identity }]);
      expect((await recordConsent(file, 'CN-04', true)).status).toBe(201);
      const removal = { by: 'police', knownThrough: 'person', account: 'In the night.' };
      if (hasLeft) await intake.act('olga.officer', file, 'departure-outside', removal, {});
      const { body } = await intake.act('sara.senior', file, 'closing', { reason, explanation: 'So the case came to its end.' });
      expect(body.state).toBe('closed');
      return file;
    };
    const [file, refused] = [await closed('death', true), await closed('death', true)];
    const { body } = await read('carla.coordinator', file);
    expect(body).toMatchObject({ persons: [{ relation: 'child', names: [{ full: 'Little Madeup' }] }], history: null });
    expect((await extent('carla.coordinator', file)).body.extent).toBe(body.extent);
    await recordConsent(refused, 'CN-02', false);
    for (const other of [refused, await closed('death', false), await closed('transferred', false)])
      expect((await read('carla.coordinator', other)).status).toBe(409);
    const transferred = await closed('transferred', true);
    expect((await read('carla.coordinator', transferred)).body.persons).toMatchObject([{ names: IDENTITY.names }, { relation: 'child' }]);
    await intake.outside.query(`UPDATE closing SET reason = 'untraceable' WHERE return_id = $1`, [transferred.returnId]);
    expect((await read('carla.coordinator', transferred)).body.persons).toHaveLength(2);
    await intake.clock.advance({ days: 400 });
    for (const ended of [file, transferred]) expect((await read('carla.coordinator', ended)).status).toBe(409);
  });

  async function depart(file: Registered): Promise<void> {
    await intake.act('olga.officer', file, 'notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true });
    await intake.clock.moveTo(new Date(`${day}T10:00:00Z`));
    for (const kind of ['fitness', 'litigation', 'papers-and-plan'])
      await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    expect((await intake.act('olga.officer', file, 'departure', {})).body).toMatchObject({ state: 'departed' });
  }

  const identityOf = (full: string, birthDate = '1990-05-06') => ({ names: [{ full }], birthDate });

  test('blocks departure if the partner may not know the name', async () => {
    const file = await registered({}, [], false, identityOf('Una Untold'));
    const obstacles = async () => (await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`)).body.obstacles;
    const unnamed = expect.objectContaining({ code: 'not-named-to-partner' });
    await intake.act('omar.officer', file, 'decision', APPROVE);
    expect(await obstacles()).toContainEqual(unnamed);
    await recordConsent(file, 'CN-02', true);
    expect(await obstacles()).not.toContainEqual(unnamed);
  });

  test('blocks a signature while the recorded age is outdated', async () => {
    const file = await registered({}, [], true, identityOf('Bea Birthday', dayFromNow(2 - Math.floor(21 * 365.25))));
    await intake.clock.advance({ days: 4 });
    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.obstacles).toMatchObject([{ code: 'G-02' }]);
    expect([await intake.count('return_revision', file), await intake.count('decision', file)]).toEqual([2, 0]);
  });

  const sister = (name: string) => ({ role: 'accompanying', relation: 'sibling', identity: identityOf(name) });
  const viewOf = async ({ caseRef }: CaseFile) => (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
  const isRefusal = async (file: CaseFile, personRef: string) =>
    (await intake.act('olga.officer', file, 'rechecks', { kind: 'consent', outcome: 'fails', personRef })).body;

  test('suspends an enforced return on a companion’s refusal, recorded as theirs', async () => {
    const file = await booked([sister('Nora Against')]);
    expect((await isRefusal(file, file.caseRef)).errors).toMatchObject([{ pointer: '#/personRef', rule: 'person-of-return' }]);
    expect(await isRefusal(file, (await viewOf(file)).persons[1].personRef)).toMatchObject({ state: 'suspended', revision: 1 });
  });

  test('ignores the refusal of a removed companion', async () => {
    const file = await registered({}, [sister('Lida Removed')], true, identityOf('Mira Remaining'));
    const { personRef } = (await viewOf(file)).persons[1];
    await revise(file, { role: 'principal', personRef: file.principal });
    expect((await recordConsent(file, 'CN-01', false, personRef)).status).toBe(201);
    expect(await isRefusal(file, personRef)).toMatchObject({ revision: 2 });
    expect(await intake.count('evidence', file)).toBe(0);
  });

  test('rejects a corrected birth date in transit, but accepts a report that a different person departed', async () => {
    const file = await booked();
    await depart(file);
    const identity = { ...IDENTITY, birthDate: `${String(born)}-03-02` };
    expect((await revise(file, { role: 'principal', identity })).body.type).toBe('/problems/correction-on-the-way');
    expect((await read('carla.coordinator', file)).status).toBe(200);
    await revise(file, { role: 'principal', identity: { ...identity, names: [{ full: 'Quite Another' }] } });
    expect(await intake.alert('AL-16', file)).toMatchObject({ reasons: ['joined-after-departure'] });
  });

  test.each(['stopped', 'missing', 'not met'])('accepts a corrected birth date in transit for a person who is %s', async (how) => {
    const file = await booked();
    await depart(file);
    const [at, partnerId] = [intake.clock.now().toISOString(), crypto.randomUUID()];
    const missed = messageOf(ArrivalMissed, { caseRef: file.caseRef, version: 1, partnerId, at, cause: 'not-met' });
    const cause = how === 'missing' ? 'person-missing' : 'stop';
    if (how !== 'not met') await intake.act('olga.officer', file, 'stop', { cause, reasons: 'She is said to be sixteen years old.' }, {});
    else await intake.app.get(ArrivalService).other('missed', [received(missed)]);
    expect((await revise(file, { role: 'principal', identity: { ...IDENTITY, birthDate: dayFromNow(-6000) } })).status).toBe(200);
  });

  test('keeps the case open after one of two travellers dies', async () => {
    const file = await booked([
      { role: 'accompanying', relation: 'child', identity: { names: [{ full: 'Small Madeup' }], birthDate: dayFromNow(-900) } },
    ]);
    await depart(file);
    const death = await intake.act('olga.officer', file, 'closing', { reason: 'death', explanation: 'She collapsed at the gate.' });
    expect(death.body.type).toBe('/problems/others-on-the-way');
    const persons = [{ role: 'principal', personRef: file.principal }];
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
    expect((await intake.alert('AL-36', file))['reasons']).toContain('fewer-travel');
  });
});

test('names nobody in the messages of an approval', async () => {
  const file = await registered();
  await intake.act('omar.officer', file, 'decision', APPROVE);
  await until(() => intake.partner.neighbour.of(ReturnApproved, file.caseRef).length > 0);
  const left = JSON.stringify([intake.countryRisk, intake.partner, intake.notification].flatMap(({ neighbour }) => neighbour.events));
  for (const secret of ['Invented', '555 0199', 'X 000 000', '2001-02-03']) expect(left).not.toContain(secret);
});

test('asks for deletion when the principal is replaced', async () => {
  const [unapproved, file] = [await registered(), await registered()];
  await recordConsent(file, 'CN-04', true);
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).status).toBe(200);
  for (const { caseRef } of [unapproved, file]) {
    const persons = [{ role: 'principal', identity: somebody() }];
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
  }
  const raised = ({ caseRef }: CaseFile) =>
    intake.notification.neighbour.of(AttentionRaised, caseRef).filter(({ code }) => code === 'AL-15');
  await until(() => raised(file).length > 1);
  const audience = expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]);
  expect(raised(file)).toMatchObject([
    { reasons: ['CN-02'], audience },
    { reasons: ['CN-04'], audience, dueAt: expect.any(String) },
  ]);
  expect(raised(unapproved)).toEqual([]);
});
async function handedOver(companions: readonly object[] = []): Promise<Registered> {
  const file = await registered({}, companions);
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).status).toBe(200);
  return file;
}

test('notifies partners who read the handover when contact details are corrected', async () => {
  const file = await handedOver();
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  const shown = (await extent('carla.coordinator', file)).body.extent;
  for (const identity of [
    { contact: IDENTITY.contact, birthPlace: 'Madeup' },
    { contact: { safeWay: 'That number is his. Never use it.' } },
  ])
    expect((await revise(file, { role: 'principal', identity })).status).toBe(200);
  await recordConsent(file, 'CN-07', false);
  await until(() => withdrawalAlertsOf(file).some(({ reasons }) => String(reasons) === 'CN-07'));
  expect(withdrawalAlertsOf(file)).toMatchObject([{ ...TO_DELETE, reasons: ['contact-changed'], dueAt: null }, { reasons: ['CN-07'] }]);
  expect([shown, null]).not.toContain((await extent('carla.coordinator', file)).body.extent);
});

test('notifies partners who read the handover of a contact change after a corrected birth date', async () => {
  const file = await handedOver();
  for (const identity of [somebody(), { contact: { safeWay: 'That number is his. Never use it.' } }])
    expect((await revise(file, { role: 'principal', identity })).status).toBe(200);
  await until(() => withdrawalAlertsOf(file).some(({ reasons }) => String(reasons) === 'contact-changed'));
});

test('checks a handover’s validity without waiting for the case lock', async () => {
  const file = await handedOver();
  await intake.outside.query('BEGIN');
  try {
    await intake.outside.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [file.returnId]);
    expect((await extent('carla.coordinator', file)).body.extent).toEqual(expect.any(String));
  } finally {
    await intake.outside.query('ROLLBACK');
  }
});

test('requests deletion of a removed companion’s data only if the partner has read it', async () => {
  const companion = () => ({ role: 'accompanying', relation: 'sibling', identity: somebody() });
  const file = await handedOver([companion()]);
  await intake.clock.advance({ minutes: 1 });
  for (const [at, along] of [[], [companion()], []].entries()) {
    const persons = [{ role: 'principal' }, ...along];
    const { revision } = (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body;
    expect([at, (await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision })).status]).toEqual([
      at,
      200,
    ]);
  }
  await recordConsent(file, 'CN-07', false);
  await until(() => withdrawalAlertsOf(file).some(({ reasons }) => String(reasons) === 'CN-07'));
  expect(withdrawalAlertsOf(file)).toMatchObject([{ reasons: ['person-removed'], ...TO_DELETE }, { reasons: ['CN-07'] }]);
});

test('asks for deletion when the return is withdrawn, closed or erased', async () => {
  const [unread, withdrawn, duplicate, abroad] = [await registered(), await handedOver(), await handedOver(), await handedOver()];
  expect((await read('carla.coordinator', unread)).status).toBe(409);
  const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
  await intake.act('olga.officer', withdrawn, 'access', counsellor, {});
  const withdrawalByPerson = { by: 'person', reasons: 'She has decided to stay after all.' };
  expect((await intake.act('olga.officer', unread, 'withdrawal', withdrawalByPerson)).body.state).toBe('withdrawn');
  expect((await intake.act('konrad.counsellor', withdrawn, 'withdrawal', withdrawalByPerson)).body.state).toBe('withdrawn');
  await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  const explanation = 'This is how the case came to its end.';
  for (const [file, reason] of [
    [withdrawn, 'withdrawn'],
    [duplicate, 'duplicate'],
    [abroad, 'transferred'],
  ] as const)
    expect((await intake.act('sara.senior', file, 'closing', { reason, explanation })).body.state).toBe('closed');
  await intake.clock.advance({ minutes: 1 });
  const at = intake.clock.now().toISOString();
  await intake.post('dina.dpo', `/api/returns/${abroad.caseRef}/erasure`, { reasons: 'The person asked for it, and no claim is pending.' });
  await until(() => withdrawalAlertsOf(abroad).length > 0);
  const over = { reasons: ['handover-over'], ...TO_DELETE };
  expect([unread, withdrawn, duplicate, abroad].map(withdrawalAlertsOf)).toMatchObject([[], [over], [over], [over]]);
  // Deletion is not requested at the closing, because support abroad continues after it.
  expect(String(withdrawalAlertsOf(abroad)[0]?.['at']) >= at).toBe(true);
});

describe('the partner of an earlier plan', () => {
  const confirmationOf = ({ caseRef, confirmationId }: CaseFile) =>
    confirmationMessage(caseRef, [dayFromNow(14), dayFromNow(40)], { confirmationId });

  test('does not learn the new destination', async () => {
    const file = await handedOver();
    const facts = { destinationCountry: 'GH' };
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { facts }, { revision: 1 })).status).toBe(200);
    await recordConsent(file, 'CN-04', false);
    await until(() => withdrawalAlertsOf(file).length > 0);
    const alerts = intake.notification.neighbour
      .of(AttentionRaised, file.caseRef)
      .filter(({ audience }) => JSON.stringify(audience).includes('ngo-harbour'));
    expect(alerts).toContainEqual(expect.objectContaining({ code: 'AL-07' }));
    expect(alerts.filter(({ country }) => country === 'GH')).toEqual([]);
  });

  test('must delete the handover when its confirmation ends, unless it leads again', async () => {
    const [unread, withdrawn, abroad, met, unawaited, file] = [
      await registered(),
      await handedOver(),
      await handedOver(),
      await handedOver(),
      await handedOver(),
      await handedOver(),
    ];
    await intake.act('olga.officer', withdrawn, 'withdrawal', { by: 'person', reasons: 'She has decided to stay after all.' });
    await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
    await intake.outside.query(
      `INSERT INTO arrival_event (return_id, version, kind, partner_id, at, detail, received_at)
       SELECT return_id, 1, 'confirmed', gen_random_uuid(), now(), '{}'::jsonb, now() FROM support_confirmation WHERE return_id = $1
       UNION ALL SELECT return_id, 1, 'missed', partner_id, now(), '{"cause": "met-unawaited"}', now() FROM support_confirmation WHERE return_id = $2`,
      [met.returnId, unawaited.returnId],
    );
    const files = [unread, withdrawn, abroad, met, unawaited, file];
    for (const each of files) {
      await intake.partner.publish(lapseMessage(confirmationOf(each)));
      const ended = `SELECT FROM support_confirmation WHERE return_id = $1 AND status = 'lapsed'`;
      await until(async () => (await intake.outside.query(ended, [each.returnId])).rowCount === 1);
    }
    const order = await until(() => withdrawalAlertsOf(file)[0]);
    await intake.partner.publish(messageOf(SupportConfirmed, { ...confirmationOf(file), version: 3 }));
    await until(() =>
      intake.notification.neighbour.events.some(
        ({ type, data }) => type === AttentionCleared.type && data['dedupeKey'] === order['dedupeKey'],
      ),
    );
    const over = { reasons: ['handover-over'], ...TO_DELETE };
    expect(files.map(withdrawalAlertsOf)).toMatchObject([[], [over], [], [], [], [over]]);
  });
});

test('notifies liaisons for a partner without an account', async () => {
  const file = await registered();
  const confirmation = confirmationMessage(file.caseRef, [dayFromNow(14), dayFromNow(40)], { organisation: 'ngo-village', lead: false });
  const waitForVersion = (version: number) =>
    until(async () => {
      const which = 'SELECT FROM support_confirmation WHERE confirmation_id = $1 AND version = $2';
      return (await intake.outside.query(which, [confirmation.confirmationId, version])).rowCount === 1;
    });
  const withdrawalAudience = async (isOfInterest: (alert: Record<string, unknown>) => boolean) => {
    await recordConsent(file, 'CN-04', false);
    const raised = () => intake.notification.neighbour.of(AttentionRaised, file.caseRef);
    return (await until(() => raised().find((alert) => alert['code'] === 'AL-15' && isOfInterest(alert))))['audience'];
  };
  await intake.partner.publish(messageOf(SupportConfirmed, { ...confirmation, byLiaison: true }));
  await waitForVersion(1);
  // A message from an older replica omits the field, which must not reset it.
  await intake.partner.publish(messageOf(SupportConfirmed, { ...confirmation, version: 2 }));
  await waitForVersion(2);
  expect(await withdrawalAudience(() => true)).toContainEqual({ role: 'partner-liaison' });
  await intake.partner.publish(withdrawalMessage(confirmation, 3));
  await waitForVersion(3);
  const toFormer = await withdrawalAudience(({ country }) => country === null);
  expect(toFormer).toEqual([{ role: 'partner-coordinator', organisation: 'ngo-village' }, { role: 'partner-liaison' }]);
});

describe('database access as a confirming partner', () => {
  let connections: Connections;
  let partner: pg.Client;
  let tables: string[];
  beforeAll(async () => {
    connections = new Connections(intake.database);
    const carla = { organisation: 'ngo-harbour', user: 'carla', roles: 'partner-coordinator,partner-caseworker' };
    partner = await connections.open('intake_acts', carla);
    const { rows } = await intake.outside.query<{ name: string }>(
      `SELECT table_name AS name FROM information_schema.columns WHERE table_schema = 'public' AND column_name = 'return_id' ORDER BY 1`,
    );
    tables = rows.map(({ name }) => name);
  });
  afterAll(() => connections.close());

  const found = async ({ returnId }: CaseFile): Promise<string[]> => {
    const holding: string[] = [];
    for (const table of tables) {
      const rows = await partner.query(`SELECT return_id FROM ${table} WHERE return_id = $1`, [returnId]).catch((error: unknown) => {
        if ((error as { code?: string }).code === '42501') return { rowCount: 0 };
        throw error;
      });
      if (rows.rowCount !== 0) holding.push(table);
    }
    return holding;
  };
  const named = async ({ returnId }: CaseFile) =>
    (await partner.query<{ sealed: Buffer | null }>('SELECT sealed FROM handover_persons($1)', [returnId])).rows.map(
      ({ sealed }) => sealed !== null,
    );

  test('reads the case and its confirmation, and after approval the journeys and consented identities', async () => {
    const file = await registered({ threatsReceived: 'yes' });
    await intake.outside.query(
      `WITH planned AS (INSERT INTO journey (journey_id, version, organisation, sealed, departs_at, arrives_at, cancelled, recorded_by, recorded_at)
         VALUES (gen_random_uuid(), 1, 'authority-north', $2, now(), now() + interval '2 hours', false, 'olga', now()) RETURNING journey_id, version)
       INSERT INTO journey_return (journey_id, version, return_id, sealed_key) SELECT journey_id, version, $1, $2 FROM planned`,
      [file.returnId, Buffer.alloc(40, 1)],
    );
    const always = ['planned_return', 'support_confirmation'];
    expect([await found(file), await named(file)]).toEqual([always, []]);
    await intake.act('omar.officer', file, 'decision', APPROVE);
    expect([await found(file), await named(file)]).toEqual([['journey_return', ...always], [true]]);
    const { rows } = await partner.query('SELECT facts, languages FROM handover_facts($1)', [file.returnId]);
    expect(rows).toEqual([{ facts: {}, languages: ['fr'] }]);

    await recordConsent(file, 'CN-02', false);
    expect([await found(file), await named(file)]).toEqual([always, []]);
    const unasked = await registered({}, [], false);
    await intake.act('omar.officer', unasked, 'decision', APPROVE);
    expect([await found(unasked), await named(unasked)]).toEqual([always, []]);
  });

  test('cannot record, retract or take over anything', async () => {
    const file = await registered();
    await intake.act('omar.officer', file, 'decision', APPROVE);
    const { rows } = await intake.outside.query<{ actId: string }>(
      `SELECT act_id AS "actId" FROM act WHERE return_id = $1 AND kind = 'approve'`,
      [file.returnId],
    );
    const act =
      (kind: string, retracts: string | null = null) =>
      () =>
        partner.query(
          `INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, retracts)
         VALUES (gen_random_uuid(), $1, $2, 'officer', 'carla', 'ngo-harbour', 'account', now(), now(), $3)`,
          [file.returnId, kind, retracts],
        );
    for (const attempt of [
      act('revise'),
      act('stop', rows[0]!.actId),
      () =>
        partner.query(
          `INSERT INTO consent (consent_id, return_id, person_ref, code, given, at, act_id)
         SELECT gen_random_uuid(), $1, gen_random_uuid(), 'CN-02', true, now(), gen_random_uuid()`,
          [file.returnId],
        ),
      () => partner.query(`UPDATE planned_return SET organisation = 'ngo-harbour' WHERE return_id = $1`, [file.returnId]),
      () => partner.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]),
    ])
      await expect(attempt()).rejects.toMatchObject({ code: '42501' });
  });

  test('can stop the return and use emergency access', async () => {
    const file = await registered();
    await intake.act('omar.officer', file, 'decision', APPROVE);
    const stopResponse = await intake.post('carla.coordinator', `/api/returns/${file.caseRef}/stop`, {
      reasons: 'Somebody waits at the station.',
    });
    expect([stopResponse.status, stopResponse.body.state, stopResponse.body.reasons]).toEqual([201, 'suspended', []]);
    const emergency = `/api/returns/${file.caseRef}/emergency-access`;
    const reasons = 'She has not come to the meeting point, and nobody answers.';
    expect((await intake.post('casper.caseworker', emergency, { reasons })).status).toBe(201);
    expect((await intake.get('casper.caseworker', emergency)).body).toMatchObject([{ identity: IDENTITY }]);
  });

  test('is limited to twenty emergency accesses a day', async () => {
    const files = await Promise.all(Array.from({ length: 21 }, () => registered({}, [], true, { contact: IDENTITY.contact })));
    const reasons = 'She has not come to the meeting point, and nobody answers.';
    const open = ({ caseRef }: CaseFile, n: number) =>
      intake.post(
        { sub: `alias-${n}`, organisation: 'ngo-harbour', roles: ['partner-caseworker'] },
        `/api/returns/${caseRef}/emergency-access`,
        { reasons },
      );
    const aDayPasses = () =>
      intake.outside.query(
        `UPDATE emergency_access SET opened_at = opened_at - interval '25 hours', expires_at = expires_at - interval '25 hours'`,
      );
    await aDayPasses();
    const answers = await Promise.all(files.map(open));
    expect(answers.filter(({ status }) => status !== 201).map(({ body }) => body.type)).toEqual(['/problems/too-many-emergencies']);
    expect((await open(files[answers.findIndex(({ status }) => status === 201)]!, 0)).status).toBe(201);
    await aDayPasses();
    expect((await open(files[answers.findIndex(({ status }) => status === 409)]!, 0)).status).toBe(201);
  });

  test('emergency access needs no approval but respects a refusal', async () => {
    const sibling = {
      role: 'accompanying',
      relation: 'sibling',
      identity: { names: [{ full: 'Invented Brother' }], birthDate: '1940-05-06' },
    };
    const file = await registered({}, [sibling], false);
    const emergency = `/api/returns/${file.caseRef}/emergency-access`;
    const open = () => intake.post('carla.coordinator', emergency, { reasons: 'We hear that somebody is looking for her.' });
    const shown = async () => (await intake.get('carla.coordinator', emergency)).body;
    const atThePrompt = async () => (await partner.query('SELECT FROM person_identity WHERE return_id = $1', [file.returnId])).rowCount;
    expect((await open()).body).toMatchObject({ status: 403, type: '/problems/not-consented' });
    await recordConsent(file, 'CN-02', true);
    expect((await open()).status).toBe(201);
    expect(await shown()).toMatchObject([{ role: 'principal', identity: IDENTITY }]);
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The return is given up after all.' });
    await until(() => withdrawalAlertsOf(file).length > 0);
    expect(withdrawalAlertsOf(file)).toMatchObject([{ reasons: ['handover-over'], ...TO_DELETE }]);
    await partner.query(`SELECT set_config('app.user_id', $1, false)`, [`${intake.issuer.issuers[0]?.issuer ?? ''}|carla.coordinator`]);
    expect(await atThePrompt()).toBe(1);
    const stillOpen = async () => (await extent('carla.coordinator', file)).body.inEmergency;
    expect(await stillOpen()).toEqual([file.principal]);
    await recordConsent(file, 'CN-02', false);
    expect(await stillOpen()).toEqual([]);
    expect([await shown(), await atThePrompt()]).toMatchObject([{ type: '/problems/not-consented' }, 0]);
  });
});

// This test runs last, because it advances the clock by a year.
test('asks once for deletion when the retention period ends', async () => {
  const [stayed, abroad] = [await handedOver(), await handedOver()];
  await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  const closing = { reason: 'transferred', explanation: 'This is how the case came to its end.' };
  for (const file of [stayed, abroad]) expect((await intake.act('sara.senior', file, 'closing', closing)).body.state).toBe('closed');
  await intake.clock.advance({ days: 367 });
  const erasures = intake.app.get(ErasureService);
  await erasures.planRetention();
  while ((await erasures.eraseDue(new Portions())) > 0);
  await until(() => withdrawalAlertsOf(abroad).length > 0);
  const over = { reasons: ['handover-over'], ...TO_DELETE };
  expect([stayed, abroad].map(withdrawalAlertsOf)).toMatchObject([[over], [over]]);
});
