import { randomUUID } from 'node:crypto';
import { AttentionRaised } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import { APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { addEvidence, addPerson, addReview, actAs, OLGA, revise } from '../../../test/case-file.js';
import type { CaseFile, Given } from '../../../test/case-file.js';
import {
  transitAlertsAfter,
  codes,
  depart,
  family,
  givenTraveller,
  givenTravellers,
  intake,
  markFamilyAssessed,
  markWithParent,
  journeyOf,
  KINDS,
  legs,
  nameParent,
  NOTIFIED,
  OUTSIDE,
  REASONS,
  setFacts,
  setUpDepartures,
  travelDay,
  withMother,
} from '../../../test/departure-setup.js';
import { safeguards } from '../../../test/snapshots.js';

setUpDepartures();

describe('a family', () => {
  test('G-14: both members depart when their requests are concurrent', async () => {
    const files = await givenTravellers(2, { partyId: await family() });
    const both = await Promise.all(files.map((file) => depart(file)));
    expect(both.map(({ body }) => body.state)).toEqual(['departed', 'departed']);
  });

  test('G-14: a family’s departures can be recorded after landing without a separation', async () => {
    const files = await givenTravellers(2, { partyId: await family() });
    await intake.clock.advance({ hours: 9 });
    for (const file of files) expect((await depart(file, { happenedAt: `${travelDay}T10:00:00Z` })).body.state).toBe('departed');
  });

  test('G-14: waits for an uncleared member unless separated', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
    const refused = await depart(mother);
    expect(codes(refused.body)).toEqual([child.caseRef]);
    expect((await intake.act('olga.officer', mother, 'separation', REASONS)).status).toBe(403);
    const separated = await intake.act('sara.senior', mother, 'separation', REASONS);
    expect(separated.body).toMatchObject({ state: 'approved' });
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect((await depart(child)).status).toBe(409);
  });

  test('G-14: waits for an approved member who cannot board', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { rechecks: [] })) as [CaseFile, CaseFile];
    const passChecks = async (file: CaseFile) => {
      for (const kind of KINDS) await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    };
    await passChecks(mother);
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
    await passChecks(child);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-10, G-14: waits for a member whose freshness check fails', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    const [risk, support] = [intake.countryRisk.neighbour.answerAbout, intake.partner.neighbour.answerAbout];
    risk.set(child.caseRef, { stands: false, reasons: ['review-superseded'] });
    expect((await depart(mother)).body).toMatchObject({ obstacles: [{ code: child.caseRef, guard: 'G-14' }] });
    expect(await intake.alert('AL-06', child)).toMatchObject({ reasons: ['G-10', 'country-risk'] });
    risk.clear();
    support.set(child.caseRef, 'fails');
    expect((await depart(mother)).body).toMatchObject({ type: '/problems/standing-unknown', services: ['reintegration-partner'] });
    support.set(child.caseRef, { stands: false, reasons: ['confirmation-ended'] });
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
    await intake.act('sara.senior', mother, 'separation', REASONS);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-10: runs the members’ freshness checks in parallel', async () => {
    const [first] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile];
    const { neighbour } = intake.countryRisk;
    const before = neighbour.questions.length;
    neighbour.meanwhile = async () => {
      await until(() => neighbour.questions.length >= before + 2);
    };
    expect((await depart(first)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: waits for a member who is not on the journey', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
    // A letter concerns one member, so it does not wait for a lock on another member's case.
    await intake.outside.query('BEGIN');
    await intake.outside.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [child.returnId]);
    const letter = await intake.get('olga.officer', `/api/returns/${mother.caseRef}/letter?purpose=safeguard-review`);
    await intake.outside.query('ROLLBACK');
    expect(letter.status).toBe(200);
  });

  test('G-14: needs a decision to leave a child whose return has ended', async () => {
    for (const [ending, body, reason] of [
      ['decision', REFUSE, 'refusal-final'],
      ['withdrawal', { by: 'authority', ...REASONS }, 'withdrawn'],
    ] as const) {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      expect((await intake.act('olga.officer', child, ending, body)).status).toBe(200);
      if (ending === 'decision')
        await intake.act('olga.officer', child, 'notified', { told: ['person'], language: 'en', understood: true, copyHandedOver: true });
      expect((await intake.act('olga.officer', child, 'closing', { reason, explanation: REASONS.reasons })).body).toMatchObject({
        state: 'closed',
      });
      expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
      const { rows } = await intake.outside.query('SELECT party_obstacles($1, guard_now()) AS cleared, has_left_family($2) AS gone', [
        mother.returnId,
        child.returnId,
      ]);
      expect(rows).toEqual([{ cleared: ['G-14'], gone: false }]);
      expect((await intake.act('sara.senior', mother, 'separation', REASONS)).status).toBe(200);
      expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    }
  });

  test('G-14: a temporary separation covers no later refusal or withdrawal', async () => {
    for (const [ending, body] of [
      ['decision', REFUSE],
      ['withdrawal', { by: 'authority', ...REASONS }],
    ] as const) {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      const written = { ...REASONS, ...(await intake.read('sara.senior', mother)) };
      await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
      expect((await intake.act('sara.senior', mother, 'separation', written)).ok).toBe(true);
      expect((await intake.act('sara.senior', child, ending, body)).status).toBe(200);
      // A separation also does not cover a refusal or withdrawal that happened while the separation was being written.
      expect((await intake.act('sara.senior', mother, 'separation', written)).status).toBe(412);
      expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
      await intake.act('sara.senior', mother, 'separation', { ...REASONS, ...(await intake.read('sara.senior', mother)) });
      expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    }
  });
  const sqlGuardCodes = async ({ returnId }: CaseFile): Promise<unknown> =>
    (
      await intake.outside.query('SELECT journey_obstacles($1, journey_id, guard_now()) AS open FROM journey_return WHERE return_id = $1', [
        returnId,
      ])
    ).rows[0].open;

  test('a child cleared with a parent cannot leave without one', async () => {
    const [dead, orphan] = await withMother();
    expect((await intake.act('olga.officer', dead, 'closing', { reason: 'death', explanation: REASONS.reasons })).status).toBe(200);
    expect(codes((await depart(orphan)).body)).toEqual([dead.caseRef, 'without-parent']);
    await intake.act('sara.senior', orphan, 'separation', REASONS);
    expect([codes((await depart(orphan)).body), await sqlGuardCodes(orphan)]).toEqual([['without-parent'], ['without-parent']]);
    const father = [{ personRef: randomUUID(), role: 'accompanying', relation: 'parent', ageBand: '30-59' }];
    await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [orphan.returnId, JSON.stringify(father)]);
    expect(await sqlGuardCodes(orphan)).toEqual([]);
    const [boarded, bereaved] = await withMother();
    await depart(boarded);
    expect((await intake.act('olga.officer', boarded, 'closing', { reason: 'death', explanation: REASONS.reasons })).status).toBe(200);
    expect([codes((await depart(bereaved)).body), await sqlGuardCodes(bereaved)]).toEqual([
      ['not-approved', 'not-safe', 'without-parent'],
      ['without-parent'],
    ]);
    const [stopped, alone] = await withMother();
    await intake.act('mona.monitor', stopped, 'stop', { reasons: 'She is ill.' }, {});
    await intake.act('sara.senior', alone, 'separation', REASONS);
    expect([codes((await depart(alone)).body), await sqlGuardCodes(alone)]).toEqual([['without-parent'], ['without-parent']]);
    for (const file of (await withMother()).reverse()) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
    for (const file of await withMother()) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('a parent or carer must be more than eight years older', async () => {
    const [child] = (await givenTravellers(1)) as [CaseFile];
    for (const [own, relation, ageBand, open] of [
      ['16-17', 'parent', '18-20', ['without-parent']],
      ['12-15', 'carer', '18-20', ['without-parent']],
      ['21-29', 'parent', '21-29', ['without-parent']],
      ['12-15', 'parent', '21-29', []],
      ['0-11', 'parent', '18-20', []],
    ] as const) {
      await setFacts(child, { childSituation: 'with-parent', ageBand: own });
      const companions = [{ personRef: randomUUID(), role: 'accompanying', relation, ageBand }];
      await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [
        child.returnId,
        JSON.stringify(companions),
      ]);
      expect(await sqlGuardCodes(child)).toEqual(open);
    }
  });

  test('an accompanying child needs a parent on the same return', async () => {
    const along = (relation: string | undefined, ageBand: string, more = {}) => ({ role: 'accompanying', relation, ageBand, ...more });
    const familyInvolved = ({ returnId }: CaseFile, answer: string) =>
      intake.outside.query('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', [returnId, { familyInvolved: answer }]);
    const takes = async ({ returnId }: CaseFile, ...companions: object[]): Promise<unknown> => {
      const persons = [{ role: 'principal', ageBand: '18-20' }, ...companions].map((person) => ({ personRef: randomUUID(), ...person }));
      await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [returnId, JSON.stringify(persons)]);
      return (await intake.outside.query('SELECT clearance($1, guard_now())', [returnId])).rows[0].clearance;
    };
    const [brother, file] = [along('sibling', '0-11'), await intake.given()];
    for (const answer of ['yes', 'unknown']) {
      await familyInvolved(file, answer);
      expect(await takes(file, brother, along('parent', '30-59'))).toEqual(['G-03', 'child-along']);
      expect(await takes(file, along('child', '0-11'))).toEqual([]);
    }
    await familyInvolved(file, 'no');
    for (const companions of [[along('child', 'unknown')], [along('sibling', '18-20')], [brother, along('parent', '30-59')]])
      expect(await takes(file, ...companions)).toEqual([]);
    for (const companions of [
      [along(undefined, '16-17')],
      [along('child', '12-15')],
      [brother, along('parent', '18-20')],
      [along('spouse', 'unknown')],
      [along('sibling', '18-20', { countsAsChild: 'yes' })],
      [along('other', '12-15'), along('parent', '30-59')],
      [brother, along('carer', '30-59')],
      [brother],
    ])
      expect(await takes(file, ...companions)).toEqual(['G-03', 'child-along']);
    expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toEqual(['child-along']);
    const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
    expect(body).toMatchObject({ state: 'blocked', turn: { about: 'child-along', whose: 'officer' } });
    const [approved] = (await givenTravellers(1)) as [CaseFile];
    await takes(approved, brother);
    expect(codes((await depart(approved)).body)).toContain('child-along');
  });

  test('a senior officer must name the parent when a member stays behind', async () => {
    const [stays, goes, child] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    await intake.act('mona.monitor', stays, 'stop', { reasons: 'She is ill.' }, {});
    const separate = (file: CaseFile, parent?: string) => intake.act('sara.senior', file, 'separation', { ...REASONS, parent });
    const isKept = async () =>
      expect([codes((await depart(child)).body), await sqlGuardCodes(child)]).toEqual([['without-parent'], ['without-parent']]);
    for (const file of [goes, child]) await separate(file);
    await isKept();
    for (const nobody of [child.caseRef, randomUUID()])
      expect((await separate(child, nobody)).body.errors).toMatchObject([{ pointer: '#/parent', rule: 'parent' }]);
    await separate(child, stays.caseRef);
    await isKept();
    await separate(child, goes.caseRef);
    expect(await intake.count('act', child, `payload ->> 'parentReturn' = '${goes.caseRef}'`)).toBe(1);
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
  });

  test('no adult counts as the parent until named', async () => {
    const [adult, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await markWithParent(child);
    await setFacts(adult, { ageBand: '30-59' });
    expect(await sqlGuardCodes(child)).toEqual(['without-parent']);
    expect(codes((await depart(child)).body)).toEqual(['without-parent']);
    expect([codes((await depart(adult)).body), await sqlGuardCodes(adult)]).toEqual([[child.caseRef], ['G-14']]);
    await nameParent(child, adult);
    const history = await intake.get('olga.officer', `/api/returns/${child.caseRef}/timeline`);
    expect(history.body.entries).toContainEqual(expect.objectContaining({ kind: 'name-parent', changed: { parentReturn: adult.caseRef } }));
    for (const file of [adult, child]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('naming the parent does not separate the family', async () => {
    const [mother, child, brother] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    await setFacts(child, { ageBand: '12-15' });
    const decide = (file: CaseFile, overrides = {}) => intake.act('sara.senior', file, 'separation', { ...REASONS, ...overrides });
    expect((await decide(child, { separates: false })).body.errors).toMatchObject([{ pointer: '#/parent' }]);
    await decide(child, { parent: mother.caseRef, separates: false });
    expect(await sqlGuardCodes(child)).toEqual([]);
    await intake.act('mona.monitor', brother, 'stop', { reasons: 'He is ill.' }, {});
    expect(codes((await depart(child)).body)).toEqual([brother.caseRef]);
    await decide(child);
    expect(codes((await depart(child)).body)).toEqual(['without-parent']);
    expect(await sqlGuardCodes(child)).toEqual(['without-parent']);
    await decide(mother);
    for (const file of [child, mother]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test.each(['ABM', 'AMB', 'BAM', 'BMA', 'MAB', 'MBA'])('a mother M and her children A and B leave in the order %s', async (order) => {
    const files = await givenTravellers(3, { partyId: await family() });
    const [mother, a, b] = files as [CaseFile, CaseFile, CaseFile];
    for (const child of [a, b]) await markWithParent(child);
    for (const child of [a, b]) await nameParent(child, mother);
    for (const who of order) {
      const { body } = await depart(files['MAB'.indexOf(who)]!);
      expect([who, codes(body), body.state]).toEqual([who, [], 'departed']);
    }
  });

  const expectBlockedBy = async (file: CaseFile, code: string) =>
    expect([codes((await depart(file)).body), await sqlGuardCodes(file)]).toEqual([[code], [code]]);

  const GUARDIAN_CONSULTED = { ...REASONS, guardianHeard: 'In person, minutes on file.' };

  test.each([
    ['is not on the journey', () => Promise.resolve()],
    ['is refused', (child: CaseFile) => intake.act('olga.officer', child, 'decision', REFUSE)],
    [
      'is handed to another State',
      (child: CaseFile) => intake.act('selim.senior', child, 'closing', { reason: 'transferred', explanation: REASONS.reasons }),
    ],
  ])('SG-27: a mother cannot leave a child that %s without a new review', async (_, stays) => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await addReview(intake.projections, child, { version: 2, child: true });
    await stays(child);
    await intake.act('sara.senior', mother, 'separation', GUARDIAN_CONSULTED);
    await expectBlockedBy(mother, 'child-left-behind');
    await markFamilyAssessed(mother);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14, SG-27: waits for a child whose case another authority holds', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await intake.get('oskar.officer', '/api/returns');
    expect((await intake.act('sara.senior', child, 'hand-over', { to: 'authority-south', ...REASONS })).status).toBe(200);
    await addReview(intake.projections, child, { version: 2, revision: 2, child: true });
    const shown = async (user: DemoUserName, { caseRef }: CaseFile) =>
      codes((await intake.get(user, `/api/returns/${caseRef}/departure`)).body);
    expect(await shown('olga.officer', mother)).toEqual(['family-elsewhere']);
    expect(await shown('oskar.officer', child)).toContain('family-elsewhere');
    expect(await shown('mona.monitor', mother)).toEqual([child.caseRef]);
    const { rows } = await intake.acts.query('SELECT is_waited_for FROM family_elsewhere($1)', [child.returnId]);
    expect(rows).toEqual([{ is_waited_for: false }]);
    expect((await depart(mother)).body.obstacles).toEqual([{ code: 'family-elsewhere', guard: 'G-14' }]);
    expect((await intake.act('sara.senior', mother, 'separation', REASONS)).body.errors).toMatchObject([{ rule: 'guardian-heard' }]);
    await intake.act('sara.senior', mother, 'separation', GUARDIAN_CONSULTED);
    await expectBlockedBy(mother, 'child-left-behind');
    await markFamilyAssessed(mother);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect(await shown('oskar.officer', child)).not.toContain('family-elsewhere');
  });

  test('SG-27: a parent accompanying one child cannot leave another child behind', async () => {
    const [leaving, staying] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await addReview(intake.projections, staying, { version: 2, child: true });
    const ofChild = 'UPDATE risk_review SET safeguards = $2 WHERE return_id = $1';
    await intake.outside.query(ofChild, [leaving.returnId, safeguards({ child: true })]);
    await intake.act('sara.senior', leaving, 'separation', GUARDIAN_CONSULTED);
    expect(await sqlGuardCodes(leaving)).toEqual([]);
    const father = [{ personRef: randomUUID(), role: 'accompanying', relation: 'parent', ageBand: '30-59' }];
    await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [leaving.returnId, JSON.stringify(father)]);
    await expectBlockedBy(leaving, 'child-left-behind');
  });

  test('G-14: a relative booked on two journeys is cleared for neither', async () => {
    const [mother, child] = await withMother();
    await intake.post('olga.officer', '/api/journeys', { legs: legs(travelDay, '11:00'), returns: [child.caseRef] });
    expect([codes((await depart(mother)).body), await sqlGuardCodes(mother)]).toEqual([[child.caseRef], ['G-14']]);
  });

  describe('recorded after the event', () => {
    const LATE = 'cleared-afterwards';
    const then = () => ({ happenedAt: `${travelDay}T10:00:00Z` });
    const before = () => ({ happenedAt: `${travelDay}T09:00:00Z` });
    async function expectBlockedThenBy(file: CaseFile, code: string, guard = code): Promise<void> {
      const asked =
        'SELECT journey_obstacles($1, journey_id, $2) || party_obstacles($1, guard_now(), $2) AS open FROM journey_return WHERE return_id = $1';
      const { rows } = await intake.outside.query(asked, [file.returnId, then().happenedAt]);
      const { body } = await depart(file, then());
      expect([body.type, codes(body), rows[0].open]).toEqual(['/problems/not-cleared', [code], [guard]]);
    }

    test('a blocked departure is not cleared by a later separation, a relative’s departure or a case closure', async () => {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
      await intake.clock.advance({ hours: 9 });
      expect((await intake.act('sara.senior', mother, 'separation', { ...GUARDIAN_CONSULTED, ...before() })).status).toBe(200);
      await expectBlockedThenBy(mother, child.caseRef, 'G-14');
      await intake.act('sara.senior', child, 'closing', { reason: 'registered-in-error', explanation: REASONS.reasons });
      await expectBlockedThenBy(mother, LATE);
      const [first, follows] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
      await intake.clock.advance({ hours: 9 });
      await intake.act('olga.officer', follows, 'departure-outside', OUTSIDE, {});
      await expectBlockedThenBy(first, LATE);
    });

    test('a blocked departure is not cleared by naming the parent later', async () => {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      await markWithParent(child);
      await intake.clock.advance({ hours: 9 });
      await nameParent(child, mother);
      await expectBlockedThenBy(child, LATE);
      await expectBlockedThenBy(mother, child.caseRef, 'G-14');
    });

    test('a blocked departure is not cleared by later removing a blocked child from the journey', async () => {
      const [mother, child] = await withMother();
      await markFamilyAssessed(mother);
      await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
      await intake.act('sara.senior', mother, 'separation', GUARDIAN_CONSULTED);
      await intake.clock.advance({ hours: 9 });
      await intake.send('delete', 'olga.officer', await journeyOf(child), { noShow: child.caseRef }, { revision: 1 });
      await expectBlockedThenBy(mother, LATE);
    });

    test('a blocked departure is not cleared by a later consent, arrival acceptance or retraction', async () => {
      const [unnamed, unawaited, notNotified, awaited] = (await givenTravellers(4)) as [CaseFile, CaseFile, CaseFile, CaseFile];
      const accepted = 'UPDATE support_confirmation SET conditional = true, accepted_arrival_at = $2 WHERE return_id = $1';
      const accepts = ({ returnId }: CaseFile) => intake.outside.query(accepted, [returnId, `${travelDay}T17:00:00Z`]);
      await accepts(awaited);
      await setFacts(unnamed, { shareWithPartner: 'yes' });
      const denied = await intake.act('olga.officer', notNotified, 'notified', { ...NOTIFIED, understood: false }, { revision: 9 });
      await intake.clock.advance({ hours: 9 });
      for (const file of [unawaited, awaited]) await accepts(file);
      const { rows } = await intake.outside.query('SELECT person_ref FROM person WHERE return_id = $1', [unnamed.returnId]);
      const yes = { personRef: rows[0].person_ref, code: 'CN-02', given: true, whose: 'person', document: 'form 12' };
      expect((await intake.act('olga.officer', unnamed, 'consents', { ...yes, ...before() })).body).not.toHaveProperty('errors');
      await intake.act('sara.senior', notNotified, 'retraction', {
        actId: denied.body.actId,
        reason: 'wrong-case',
        explanation: REASONS.reasons,
      });
      await expectBlockedThenBy(unawaited, LATE);
      expect(await intake.stateOf(notNotified)).toBe('suspended');
      expect(codes((await intake.act('olga.officer', unnamed, 'departure', then(), { revision: 2 })).body)).toContain(LATE);
      expect((await depart(awaited, then())).body.state).toBe('departed');
    });

    test('a blocked departure is not cleared by a later revision, later EV-12 evidence or a later end of a confirmation', async () => {
      const [revised, planned, rid, untouched] = (await givenTravellers(4)) as [CaseFile, CaseFile, CaseFile, CaseFile];
      await intake.clock.advance({ hours: 9 });
      for (const file of [revised, planned, untouched]) {
        await addEvidence(intake, file, file === planned ? 'EV-12' : 'EV-07');
        const its = `SELECT act_id FROM ${file === revised ? 'return_revision' : 'evidence'} WHERE return_id = $1 ORDER BY revision DESC LIMIT 1`;
        await intake.outside.query(`UPDATE act SET recorded_at = guard_now() WHERE act_id = (${its})`, [file.returnId]);
      }
      const ended = `UPDATE support_confirmation SET status = 'withdrawn', ended_at = guard_now(), conditional = $2 WHERE return_id = $1`;
      for (const file of [rid, untouched]) await intake.outside.query(ended, [file.returnId, file === rid]);
      const { rows } = await intake.outside.query('SELECT is_cleared_afterwards(unnest($1::uuid[]), $2) AS late', [
        [revised, planned, rid, untouched].map(({ returnId }) => returnId),
        then().happenedAt,
      ]);
      expect(rows.map(({ late }) => late)).toEqual([true, true, true, false]);
    });

    test('a departure is cleared by a separation that was valid at the time', async () => {
      const [leaves, stays] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
      await intake.act('sara.senior', leaves, 'separation', GUARDIAN_CONSULTED);
      await intake.clock.advance({ hours: 9 });
      expect((await intake.act('olga.officer', stays, 'withdrawal', { by: 'authority', ...REASONS })).body).toMatchObject({
        state: 'withdrawn',
      });
      expect((await depart(leaves, then())).body.state).toBe('departed');
    });

    test('a departure is cleared if the family members flew together', async () => {
      const [mother, child] = await withMother();
      await intake.clock.advance({ minutes: 20 });
      await intake.act('sara.senior', child, 'separation', { ...GUARDIAN_CONSULTED, parent: mother.caseRef });
      expect((await depart(mother)).body.state).toBe('departed');
      await intake.clock.advance({ hours: 9 });
      expect((await depart(child, then())).body.state).toBe('departed');
    });
  });

  test('SG-27: a child who must wait for another member counts as staying', async () => {
    const partyId = await family();
    const [mother, child, father] = (await givenTravellers(3, { partyId }, { aboard: 2 })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    await nameParent(child, father);
    await intake.act('sara.senior', mother, 'separation', GUARDIAN_CONSULTED);
    await expectBlockedBy(mother, 'child-left-behind');
  });

  test('SG-27: a child who has died does not count as left behind, but the child’s companion does', async () => {
    const [mother, other] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await addReview(intake.projections, other, { version: 2, child: true });
    await intake.act('olga.officer', other, 'closing', { reason: 'death', explanation: REASONS.reasons });
    await intake.act('sara.senior', mother, 'separation', GUARDIAN_CONSULTED);
    expect(await sqlGuardCodes(mother)).toEqual([]);
    await intake.outside.query(`UPDATE person SET role = 'accompanying' WHERE return_id = $1`, [other.returnId]);
    await expectBlockedBy(mother, 'child-left-behind');
  });

  test('a mother waits for a child who must wait for another family member', async () => {
    const [mother, child, brother] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    const decide = (file: CaseFile, overrides = {}) => intake.act('sara.senior', file, 'separation', { ...REASONS, ...overrides });
    await intake.act('mona.monitor', brother, 'stop', { reasons: 'He is ill.' }, {});
    await decide(mother);
    await expectBlockedBy(mother, 'child-stays');
    await decide(child, { parent: mother.caseRef, separates: false });
    await expectBlockedBy(mother, 'child-stays');
    await decide(child);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
  });

  test('a blocked child keeps its family from leaving until it is removed from the journey', async () => {
    const [mother, ill, sister] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    for (const child of [ill, sister]) await markWithParent(child);
    await markFamilyAssessed(sister); // In this test the sister's review is that of an adult.
    await intake.act('mona.monitor', ill, 'stop', { reasons: 'The child is ill.' }, {});
    for (const file of [mother, sister]) await intake.act('sara.senior', file, 'separation', REASONS);
    await nameParent(ill, mother);
    await nameParent(sister, mother);
    await expectBlockedBy(mother, 'child-stays');
    await expectBlockedBy(sister, 'without-parent');
    const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [ill.returnId]);
    const without = { legs: legs(travelDay, '11:00'), returns: [mother.caseRef, sister.caseRef], reason: 'The child stays in hospital.' };
    const changed = await intake.send('patch', 'olga.officer', `/api/journeys/${rows[0].journey_id as string}`, without, { revision: 1 });
    expect(changed.status).toBe(200);
    await intake.clock.advance({ hours: 1 });
    for (const file of [mother, sister]) await intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
    await expectBlockedBy(mother, 'child-left-behind');
    await expectBlockedBy(sister, 'without-parent');
    await markFamilyAssessed(mother);
    for (const file of [mother, sister]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('a blocked child does not block an unrelated adult, and blocks nobody once the child’s case is closed', async () => {
    const [mother, child, uncle] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    await intake.act('mona.monitor', uncle, 'stop', { reasons: 'He is ill.' }, {});
    for (const file of [mother, child]) await intake.act('sara.senior', file, 'separation', REASONS);
    await expectBlockedBy(mother, 'child-stays');
    await intake.act('sara.senior', child, 'separation', { ...REASONS, parent: mother.caseRef });
    await intake.act('olga.officer', child, 'withdrawal', { by: 'authority', ...REASONS });
    for (const file of [mother, uncle]) await intake.act('sara.senior', file, 'separation', REASONS);
    for (const file of [mother, uncle]) await markFamilyAssessed(file);
    expect([await sqlGuardCodes(mother), await sqlGuardCodes(uncle)]).toEqual([['child-stays'], []]);
    await intake.act('olga.officer', child, 'closing', { reason: 'withdrawn', explanation: REASONS.reasons });
    await intake.act('sara.senior', mother, 'separation', REASONS);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('a new parent must be named when the named one dies', async () => {
    const [mother, child, father] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    await nameParent(child, father);
    await intake.act('olga.officer', father, 'closing', { reason: 'death', explanation: REASONS.reasons });
    for (const file of [mother, child]) await intake.act('sara.senior', file, 'separation', REASONS);
    await expectBlockedBy(mother, 'child-stays');
    await nameParent(child, mother);
    for (const file of [mother, child]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('a new parent must be named when the named one has left', async () => {
    const [mother, child, father] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await markWithParent(child);
    await nameParent(child, father);
    const removed = { by: 'police', knownThrough: 'representative', account: 'Put on a plane in the night.' };
    expect((await intake.act('olga.officer', father, 'departure-outside', removed, {})).status).toBe(200);
    expect([await sqlGuardCodes(mother), codes((await depart(mother)).body)]).toEqual([['G-14'], [child.caseRef]]);
    await nameParent(child, mother);
    for (const file of [mother, child]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('a mother who has checked in can still be named', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await depart(mother);
    await markWithParent(child);
    await expectBlockedBy(child, 'without-parent');
    const { adults } = (await intake.get('sara.senior', `/api/returns/${child.caseRef}`)).body.party;
    expect(adults).toMatchObject([{ caseRef: mother.caseRef, state: 'departed' }]);
    await nameParent(child, mother);
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
    expect((await intake.acts.query('SELECT is_replaced_case($1) AS is', [mother.returnId])).rows).toEqual([{ is: false }]);
  });

  test('only a senior officer sees the adults who can be named as parent', async () => {
    const partyId = await family();
    const [mother, sister, child] = [
      await intake.given({ partyId }),
      await intake.given({ partyId, child: true }),
      await intake.given({ partyId }),
    ];
    await setFacts(child, { childSituation: 'with-parent', ageBand: '12-15' });
    await setFacts(mother, { ageBand: '21-29', gender: 'feminine' });
    await setFacts(sister, { ageBand: '30-59' }); // This is the age in the passport, which is in doubt.
    const shown = async (user: DemoUserName, { caseRef }: CaseFile) =>
      (await intake.get(user, `/api/returns/${caseRef}`)).body.party.adults;
    expect(await shown('sara.senior', child)).toEqual([
      { caseRef: mother.caseRef, state: expect.any(String), ageBand: '21-29', gender: 'feminine' },
    ]);
    expect([await shown('olga.officer', child), await shown('sara.senior', mother)]).toEqual([undefined, expect.any(Array)]);
    expect((await intake.outside.query('SELECT is_parent_in_doubt($1) AS is', [child.returnId])).rows).toEqual([{ is: true }]);
  });

  test.each([
    ['her return is stopped', (mother: CaseFile) => intake.act('mona.monitor', mother, 'stop', { reasons: 'She is not at the gate.' }, {})],
    [
      'she asks for asylum',
      async (mother: CaseFile) => {
        const { returnId } = mother;
        await revise(intake.acts, returnId, 2);
        const asks = `UPDATE return_revision SET facts = facts || '{"asylumStatus": "wishes-to-claim"}' WHERE return_id = $1 AND revision = 2`;
        await intake.outside.query(asks, [returnId]);
        await intake.acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [returnId]);
        await addReview(intake.projections, mother, { revision: 2, version: 2 });
      },
    ],
    [
      'the child is put on a later flight',
      async (_: CaseFile, { caseRef, returnId }: CaseFile) => {
        const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [returnId]);
        const later = { legs: legs(travelDay, '19:00', '23:00'), returns: [caseRef], reason: 'The child missed the flight.' };
        const moved = await intake.send('patch', 'olga.officer', `/api/journeys/${rows[0].journey_id as string}`, later, { revision: 1 });
        expect(moved.status).toBe(200);
        await intake.clock.advance({ hours: 9 });
      },
    ],
  ])('a checked-in mother no longer counts as on board once %s', async (_, happens) => {
    const [mother, child] = await withMother();
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    await happens(mother, child);
    expect((await depart(child)).body).toMatchObject({
      obstacles: expect.arrayContaining([expect.objectContaining({ code: 'without-parent' })]),
    });
    expect(await sqlGuardCodes(child)).toContain('without-parent');
  });

  /** Gives the person of the second file the passport number of the first. */
  const sharesNumber = (one: CaseFile, other: CaseFile) =>
    intake.outside.query(
      `INSERT INTO person_token (token, return_id, person_ref, identifying)
       SELECT t.token, $2, n.person_ref, true FROM person_token t, person n WHERE t.return_id = $1 AND t.identifying AND n.return_id = $2 LIMIT 1`,
      [one.returnId, other.returnId],
    );
  async function withdrawAndClose(file: CaseFile): Promise<void> {
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', ...REASONS });
    expect((await intake.act('olga.officer', file, 'closing', { reason: 'withdrawn', explanation: REASONS.reasons })).status).toBe(200);
  }
  async function caseWithPerson(given: Given): Promise<CaseFile> {
    await actAs(intake.acts, OLGA);
    const file = await intake.given(given);
    await addPerson(intake.acts, file);
    return file;
  }

  test('G-14: a closed case with a successor in the family blocks nobody', async () => {
    const [mother, child, before] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await sharesNumber(child, before);
    await withdrawAndClose(before);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: a successor case must include the closed case’s companion', async () => {
    const partyId = await family();
    const mother = await givenTraveller({ partyId });
    const before = await caseWithPerson({ partyId });
    await sharesNumber(mother, before);
    await addPerson(intake.acts, before);
    await withdrawAndClose(before);
    expect(await sqlGuardCodes(mother)).toContain('G-14');
  });

  test('G-12: the lawyer of a linked case must be notified too', async () => {
    const file = await givenTraveller({}, { notified: { ...NOTIFIED, told: ['person'] } });
    const before = await caseWithPerson({});
    await intake.act('olga.officer', before, 'access', { userId: 'https://id.example|hers', role: 'representative' }, {});
    await withdrawAndClose(before);
    await sharesNumber(file, before);
    expect(codes((await depart(file)).body)).toContain('not-told');
  });

  test('G-14: a shared passport number does not make relatives one person', async () => {
    const partyId = await family();
    const mother = await givenTraveller({ partyId });
    const [child, husband] = [await caseWithPerson({ partyId, child: true }), await caseWithPerson({ partyId })];
    await intake.outside.query(
      'INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT 1, return_id, person_ref, false FROM person WHERE return_id = $1',
      [husband.returnId],
    );
    for (const file of [child, husband]) {
      await withdrawAndClose(file);
      await sharesNumber(mother, file);
    }
    expect(new Set(codes((await depart(mother)).body))).toEqual(new Set([child.caseRef, husband.caseRef]));
    expect(await sqlGuardCodes(mother)).toEqual(['G-14']);
  });

  test.each([false, true])('SG-27 applies to the child of a linked case (removed from the family: %s)', async (isOut) => {
    const [mother, partyId] = [await givenTraveller(), await family()];
    const [before, child] = [await caseWithPerson({ partyId }), await caseWithPerson({ partyId, child: true })];
    const removal = { remove: before.caseRef, ...GUARDIAN_CONSULTED };
    if (isOut) expect((await intake.act('sara.senior', child, 'family/removal', removal)).status).toBe(200);
    await withdrawAndClose(before);
    await sharesNumber(mother, before);
    expect(codes((await depart(mother)).body)).toContain('child-left-behind');
    expect(await sqlGuardCodes(mother)).toContain('child-left-behind');
    if (isOut) await markFamilyAssessed(mother);
    else {
      const newCase = await caseWithPerson({ child: true });
      await sharesNumber(child, newCase);
      await intake.act('olga.officer', mother, 'family', { with: newCase.caseRef, ...REASONS }, {});
    }
    expect(codes((await depart(mother)).body)).not.toContain('child-left-behind');
    expect((await intake.outside.query('SELECT leaves_child_of_former_family($1) AS is', [mother.returnId])).rows).toEqual([{ is: false }]);
  });

  test('G-14: a separation covers nobody who joined later', async () => {
    const partyId = await family();
    const [mother, brother] = (await givenTravellers(2, { partyId })) as [CaseFile, CaseFile];
    await intake.act('mona.monitor', brother, 'stop', { reasons: 'He is ill.' }, {});
    expect((await intake.act('sara.senior', mother, 'separation', REASONS)).status).toBe(200);
    await actAs(intake.acts, OLGA);
    const daughter = await intake.given({ partyId });
    await intake.outside.query('UPDATE planned_return SET registered_at = guard_now() WHERE return_id = $1', [daughter.returnId]);
    expect(codes((await depart(mother)).body)).toEqual([daughter.caseRef]);
    const { rows } = await intake.outside.query('SELECT party_obstacles($1, guard_now()) AS cleared', [mother.returnId]);
    expect(rows).toEqual([{ cleared: ['G-14'] }]);
    expect((await intake.act('sara.senior', mother, 'separation', REASONS)).status).toBe(200);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: returns can be joined into a family, and earlier separations do not cover the new members', async () => {
    const [mother, daughter, son] = (await givenTravellers(3)) as [CaseFile, CaseFile, CaseFile];
    const tie = (one: CaseFile, other: Pick<CaseFile, 'caseRef'>, by: DemoUserName = 'olga.officer') =>
      intake.act(by, one, 'family', { with: other.caseRef, ...REASONS }, {});
    for (const child of [daughter, son]) await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
    expect((await tie(mother, daughter, 'oskar.officer')).status).toBe(404);
    expect((await tie(mother, { caseRef: randomUUID() })).status).toBe(404);
    expect((await tie(mother, mother)).body.errors).toMatchObject([{ pointer: '#/with', rule: 'party' }]);
    expect((await tie(mother, daughter)).body).toMatchObject({ caseRef: mother.caseRef, state: 'approved' });
    expect((await tie(daughter, mother)).status).toBe(422);
    expect(await intake.count('act', daughter, `kind = 'tie-family'`)).toBe(1);
    expect(codes((await depart(mother)).body)).toEqual([daughter.caseRef]);
    await intake.act('sara.senior', mother, 'separation', REASONS);
    await intake.clock.advance({ minutes: 1 });
    const written = { ...REASONS, ...(await intake.read('sara.senior', mother)) };
    expect((await tie(son, mother)).status).toBe(200);
    expect((await intake.act('sara.senior', mother, 'separation', written)).status).toBe(412);
    expect(codes((await depart(mother)).body)).toEqual([son.caseRef]);
  });

  describe('an adult removed from the family', () => {
    const GUARDIAN_CONSULTED = { guardianHeard: 'In person, minutes on file.' };
    const untie = (motherCase: CaseFile, { caseRef }: CaseFile, more: object = {}, by: DemoUserName = 'sara.senior') =>
      intake.act(by, motherCase, 'family/removal', { remove: caseRef, ...REASONS, ...more });
    const history = async ({ caseRef }: CaseFile) => (await intake.get('mona.monitor', `/api/returns/${caseRef}/timeline`)).body.entries;
    const alerts = ({ caseRef }: CaseFile) => intake.notification.neighbour.of(AttentionRaised, caseRef);

    test('is put on hold with no reason shown on their case, and only a senior officer can add them back to the family', async () => {
      const [motherCase, child, fatherCase] = (await givenTravellers(3, { partyId: await family() }, { aboard: 2, rechecks: [] })) as [
        CaseFile,
        CaseFile,
        CaseFile,
      ];
      await markWithParent(child);
      await nameParent(child, fatherCase);
      expect((await untie(motherCase, fatherCase, {}, 'olga.officer')).status).toBe(403);
      expect((await untie(motherCase, fatherCase)).body).toMatchObject({ state: 'suspended' });
      expect([await intake.stateOf(child), await intake.stateOf(fatherCase)]).toEqual(['suspended', 'suspended']);
      const before = await history(fatherCase);
      expect(JSON.stringify(before)).not.toMatch(new RegExp(`untie|${motherCase.caseRef}|${REASONS.reasons}`));
      for (const file of [motherCase, fatherCase])
        expect(await intake.alert('AL-37', file)).toMatchObject({ reasons: ['family-untied'], audience: [{ role: 'monitor' }] });
      expect(await history(motherCase)).toContainEqual(expect.objectContaining({ kind: 'untie-family', ...REASONS }));
      const asked = 'SELECT is_parent_in_doubt($1) AS doubt, ARRAY(SELECT related_cases($2)) AS related';
      expect((await intake.outside.query(asked, [child.returnId, fatherCase.returnId])).rows).toEqual([{ doubt: true, related: [] }]);

      const missing = (file: CaseFile) => intake.act('olga.officer', file, 'stop', { cause: 'person-missing', ...REASONS }, {});
      await missing(motherCase);
      expect(await history(fatherCase)).toEqual(before);
      await missing(fatherCase);
      expect(await intake.count('stop', motherCase, `cause = 'not-safe'`)).toBe(1);

      const tie = (by: DemoUserName) => intake.act(by, fatherCase, 'family', { with: motherCase.caseRef, ...REASONS }, {});
      expect((await tie('olga.officer')).body).toMatchObject({ type: '/problems/senior-required' });
      expect((await tie('selim.senior')).status).toBe(200);
      await until(() => alerts(motherCase).some(({ reasons }) => String(reasons) === 'family-tied-again'));
    });

    test('a child cannot be removed from the family, and a removed adult cannot leave a child behind unassessed', async () => {
      const partyId = await family();
      const mother = await givenTraveller({ partyId });
      const [child, unknown] = [await intake.given({ partyId, child: true }), await intake.given({ partyId, review: false })];
      for (const other of [mother, child, unknown])
        expect((await untie(mother, other, GUARDIAN_CONSULTED)).body.errors).toMatchObject([{ pointer: '#/remove' }]);
      expect((await untie(child, mother)).body.errors).toMatchObject([{ rule: 'guardian-heard' }]);
      expect((await untie(child, mother, GUARDIAN_CONSULTED)).status).toBe(200);
      expect(codes((await depart(mother)).body)).toContain('child-left-behind');
      expect(await sqlGuardCodes(mother)).toContain('child-left-behind');
      await markFamilyAssessed(mother);
      expect(await sqlGuardCodes(mother)).not.toContain('child-left-behind');
    });

    test.each([
      ['a child joins him', { persons: [{ role: 'principal' }, { role: 'accompanying', relation: 'child', ageBand: '0-11' }] }],
      [
        'somebody of no known age joins him, and again when that proves a child',
        { persons: [{ role: 'principal' }, { role: 'accompanying', relation: 'child' }] },
      ],
      ['he may be a child himself', { facts: { ageInDoubt: 'yes' } }],
    ])('is held again when %s', async (_, change) => {
      const motherCase = await intake.given();
      const { caseRef } = (await intake.post('olga.officer', '/api/returns', { persons: [{ ageBand: '21-29' }] })).body;
      const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [caseRef]);
      const fatherCase = { ...motherCase, caseRef, returnId: rows[0].return_id };
      await addReview(intake.projections, fatherCase, {});
      await intake.act('olga.officer', motherCase, 'family', { with: caseRef, ...REASONS }, {});
      expect((await untie(motherCase, fatherCase)).status).toBe(200);
      expect((await intake.act('selim.senior', fatherCase, 'stop/end', REASONS)).status).toBe(200);
      const path = `/api/returns/${fatherCase.caseRef}`;
      const stopsAfter = async (revision: number, body: object) => {
        expect((await intake.send('patch', 'olga.officer', path, body, { revision })).status).toBe(200);
        return intake.count('stop', fatherCase);
      };
      expect(await stopsAfter(1, { facts: { destinationCountry: 'NG' } })).toBe(1);
      expect(await stopsAfter(2, change)).toBe(2);
      expect((await intake.get('olga.officer', path)).body).toMatchObject({ halts: ['not-safe'], state: await intake.stateOf(fatherCase) });
      expect(await stopsAfter(3, { facts: { destinationCountry: 'GH' } })).toBe(2);
      expect(await intake.count('stop', motherCase)).toBe(1);
      const [principal, companions] = (await intake.get('olga.officer', path)).body.persons;
      if (companions?.ageBand !== 'unknown') return;
      const proven = { personRef: companions.personRef, role: 'accompanying', relation: 'child', ageBand: '0-11' };
      expect(await stopsAfter(4, { persons: [{ personRef: principal.personRef, role: 'principal' }, proven] })).toBe(3);
    });

    test('requires the adult to leave a shared journey first, and raises an alert for a removal in transit', async () => {
      const [adult, child] = await withMother();
      expect((await untie(child, adult)).body).toMatchObject({ status: 409, type: '/problems/shared-journey' });
      for (const file of [adult, child]) await depart(file);
      expect((await untie(child, adult)).body).toMatchObject({ state: 'departed' });
      expect(await transitAlertsAfter(0, child, adult)).toEqual([['AL-36:not-safe', 'AL-36:without-parent'], ['AL-36:not-safe']]);
    });
  });

  test('G-14: a child whose return has ended can still be joined to its mother', async () => {
    const [mother, child] = (await givenTravellers(2)) as [CaseFile, CaseFile];
    await intake.act('olga.officer', child, 'withdrawal', { by: 'authority', ...REASONS });
    expect((await intake.act('olga.officer', mother, 'family', { with: child.caseRef, ...REASONS }, {})).status).toBe(200);
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
  });

  test('G-14: a separation of adults ends if one proves to be a child', async () => {
    const [one, other] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await intake.act('mona.monitor', other, 'stop', { reasons: 'She looks much younger.' }, {});
    expect((await intake.act('sara.senior', one, 'separation', REASONS)).status).toBe(200);
    await addReview(intake.projections, other, { version: 2, child: true });
    expect(codes((await depart(one)).body)).toEqual([other.caseRef]);
    await intake.act('sara.senior', one, 'separation', { ...REASONS, guardianHeard: 'In person, minutes on file.' });
    await markFamilyAssessed(one);
    expect((await depart(one)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: companions are not bound like a family', async () => {
    const [one, other] = (await givenTravellers(2, { partyId: await family('companions') }, { aboard: 1 })) as [CaseFile, CaseFile];
    for (const [path, body] of [
      ['family/removal', { remove: other.caseRef }],
      ['separation', { parent: other.caseRef }],
    ] as const)
      expect((await intake.act('sara.senior', one, path, { ...REASONS, ...body })).body).toMatchObject({ type: '/problems/no-family' });
    expect((await depart(one)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: a separation involving a child records the guardian’s hearing', async () => {
    const [one] = (await givenTravellers(1, { partyId: await family(), child: true }, { second: true })) as [CaseFile];
    const silent = await intake.act('sara.senior', one, 'separation', REASONS);
    expect([silent.status, silent.body.errors[0].rule]).toEqual([422, 'guardian-heard']);
    for (const guardianHeard of [null, '   ', '...']) {
      const { status, body } = await intake.act('sara.senior', one, 'separation', { ...REASONS, guardianHeard });
      expect([status, body.errors[0].pointer]).toEqual([422, '#/guardianHeard']);
    }
    expect((await intake.act('sara.senior', one, 'separation', { ...REASONS, guardianHeard: 'In person, minutes on file.' })).status).toBe(
      200,
    );
    const alone = await intake.given();
    expect((await intake.act('sara.senior', alone, 'separation', REASONS)).body).toMatchObject({ type: '/problems/no-family' });
  });
});
