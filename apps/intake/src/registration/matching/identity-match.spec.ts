import { randomUUID } from 'node:crypto';
import { APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { act, addPerson, approve, actAs, SARA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { intake, REASONS, register, review, setUpLinkedCases, south, view } from '../../../test/linked-cases-setup.js';
import type { User } from '../../../test/linked-cases-setup.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';

setUpLinkedCases();

// Every name is invented. Each test uses its own birth year.
const identityOf = (given: string, family: string, birthDate: string, passport?: string) => ({
  names: [{ given, family }],
  birthDate,
  ...(passport === undefined ? {} : { documents: [{ kind: 'passport', number: passport }] }),
});
const registered = (identity: object, more = {}) => register({ persons: [{ identity }], ...more });
const holdsOf = async (file: CaseFile) => (await view(file)).halts;
const matches = async (file: CaseFile, user: User = 'olga.officer') =>
  (await intake.get(user, `/api/returns/${file.caseRef}/identity-matches`)).body.items;
async function decide(user: User, file: CaseFile, answer: string) {
  const [{ matchId }] = await matches(file);
  return intake.act(user, file, `identity-matches/${matchId}/decision`, { answer, reasons: REASONS }, {});
}
const retract = (file: CaseFile, actId: string) =>
  intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-details', explanation: REASONS }, {});
const refuse = async (file: CaseFile) => expect((await intake.act('omar.officer', file, 'decision', REFUSE)).status).toBe(200);
async function withdrawConsent(file: CaseFile) {
  const [{ personRef }] = (await view(file)).persons;
  expect((await intake.act('olga.officer', file, 'consents', { personRef, code: 'CN-01', given: false }, {})).status).toBe(201);
}

/** Creates a return that is ready for a decision and has a stored identity. `entering` runs while its transaction is open. */
async function readyAs(identity: object, entering = () => Promise.resolve()): Promise<CaseFile> {
  const [file, vault, personRef] = [await intake.given(), intake.app.get(IdentityVault), randomUUID()];
  const keys = await vault.including(await vault.vaultOf(file.returnId), [personRef]);
  await intake.acts.query('BEGIN');
  await intake.acts.query(`INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'principal', guard_now())`, [
    personRef,
    file.returnId,
  ]);
  await intake.acts.query('INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) VALUES ($1, $2, $3, guard_now())', [
    personRef,
    file.returnId,
    keys.encrypt(`person:${personRef}`, identity),
  ]);
  await intake.acts.query(
    `INSERT INTO person_token (token, return_id, person_ref, identifying, tentative)
     SELECT t.token, $1, $2, t.identifying, t.tentative FROM json_to_recordset($3) t (token bigint, identifying boolean, tentative boolean)`,
    [file.returnId, personRef, JSON.stringify(vault.searchTokens(identity))],
  );
  await entering();
  await intake.acts.query('COMMIT');
  return file;
}
async function approvedAs(identity: object): Promise<CaseFile> {
  const file = await readyAs(identity);
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
  return file;
}

describe('strangers', () => {
  test('Lan and Huong are not held, and Huong’s withdrawal leaves Lan’s approval valid', async () => {
    const lan = await approvedAs(identityOf('Thi Lan', 'Nguyen', '1990-03-04', 'B1234567'));
    const huong = await registered(identityOf('Thi Huong', 'Nguyen', '1990-10-24', 'C7654321'));
    expect([await holdsOf(lan), await holdsOf(huong), await matches(huong)]).toEqual([[], [], []]);
    await withdrawConsent(huong);
    expect([await intake.stateOf(lan), (await view(lan)).relatedFiles]).toEqual(['approved', []]);
  });

  test.each([
    ['Thi Lan', 'Thi Huong', 'Nguyen', '1991-03-04'],
    ['Hassan Tariq', 'Hussein Tariq', 'Dulaimi', '1991-05-06'],
    ['Florentin', 'Florentina', 'Ciobotaru', '1991-07-08'],
  ])('twins %s and %s, registered as one family, are not held', async (one, other, family, born) => {
    const first = await registered(identityOf(one, family, born), { party: { kind: 'family' } });
    const second = await registered(identityOf(other, family, born), { party: { partyId: (await view(first)).party.partyId } });
    expect([await holdsOf(first), await holdsOf(second)]).toEqual([[], []]);
  });
});

test.each([
  ['a variant spelling', identityOf('Osman', 'Hoxha', '1980-03-04'), identityOf('Uthman', 'Hodja', '1980-03-04')],
  [
    'another passport',
    identityOf('Thi Lan', 'Nguyen', '1981-03-04', 'B2345678'),
    identityOf('Thi Lan', 'Nguyen', '1981-03-04', 'C8765432'),
  ],
  ['another birthday in that year', identityOf('Thi Lan', 'Nguyen', '1982-03-04'), identityOf('Thi Lan', 'Nguyen', '1982-10-24')],
  ['all three', identityOf('Osman', 'Hoxha', '1983-03-04', 'B3456789'), identityOf('Uthman', 'Hodja', '1983-10-24', 'C9876543')],
  [
    'another name on the same passport',
    identityOf('Joy', 'Okafor', '1984-03-04', 'A4567890'),
    identityOf('Efosa', 'Igbinade', '1979-10-24', 'A4567890'),
  ],
])('a refused person who is registered again with %s is held', async (_, first, again) => {
  await refuse(await registered(first));
  expect(await registered(again)).toMatchObject({ warnings: ['same-person'] });
});

describe('a weak match', () => {
  const pair = async (year: number) =>
    [
      await approvedAs(identityOf('Thi Mai', 'Tran', `${year}-03-04`)),
      await registered(identityOf('Thi Mai', 'Tran', `${year}-10-24`)),
    ] as const;

  test('causes no hold and shows the comparison of each field', async () => {
    const [earlier, later] = await pair(1970);
    expect([await intake.stateOf(earlier), await holdsOf(later)]).toEqual(['approved', []]);
    expect(await matches(later)).toMatchObject([
      {
        strength: 'weak',
        otherCaseRef: earlier.caseRef,
        decided: null,
        needsSecondPerson: false,
        comparison: [
          { field: 'name', agreement: 'same', counts: 'little' },
          { field: 'birthDate', agreement: 'partly', counts: 'against' },
          { field: 'number', agreement: 'missing', counts: 'none' },
        ],
      },
    ]);
  });

  test.each<[string, number, (file: CaseFile) => Promise<unknown>]>([
    ['a refusal', 1971, refuse],
    ['a consent withdrawal', 1972, withdrawConsent],
    [
      'a refusal to share data',
      1969,
      (file) =>
        intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { facts: { shareWithPartner: 'no' } }, { revision: 1 }),
    ],
    ['a stop', 1973, (file) => intake.act('olga.officer', file, 'stop', { reasons: REASONS }, {})],
    ['an objection', 1974, (file) => intake.act('mona.monitor', file, 'objections', { grounds: REASONS }, {})],
    [
      'an adverse finding',
      1975,
      (file) => intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { facts: { realRiskOfHarm: 'yes' } }, { revision: 1 }),
    ],
  ])('holds the other case after %s', async (_, year, happen) => {
    const [earlier, later] = await pair(year);
    await happen(later);
    expect([await intake.stateOf(earlier), await holdsOf(earlier)]).toEqual(['suspended', ['same-person']]);
  });

  test('has no effect once a senior officer decides that the people are different', async () => {
    const [earlier, later] = await pair(1976);
    expect((await decide('sara.senior', later, 'different')).body).toMatchObject({ inForce: true });
    await withdrawConsent(later);
    expect([await intake.stateOf(earlier), (await view(earlier)).relatedFiles]).toEqual(['approved', []]);
  });

  test('causes a hold like a strong match once a user confirms the same person', async () => {
    const [, later] = await pair(1977);
    expect((await decide('olga.officer', later, 'same')).body).toMatchObject({ inForce: true });
    expect(await holdsOf(later)).toEqual(['same-person']);
    expect((await decide('sara.senior', later, 'different')).body.type).toBe('/problems/match-decided');
  });

  test('a match with another authority’s case shows no case reference and raises an alert', async () => {
    const theirs = await registered(identityOf('Thi Mai', 'Tran', '1978-03-04'));
    await intake.outside.query(`UPDATE planned_return SET organisation = 'authority-south' WHERE return_id = $1`, [theirs.returnId]);
    const file = await registered(identityOf('Thi Mai', 'Tran', '1978-10-24'));
    expect(await matches(file)).toMatchObject([{ authority: 'authority-south', otherCaseRef: null, otherPersonRef: null }]);
    expect((await intake.alert('AL-51', file))['audience']).toEqual([{ role: 'senior-officer', organisation: 'authority-north' }]);
    expect((await south.query('SELECT FROM identity_match_summaries($1)', [file.returnId])).rows).toEqual([]);
  });
});

describe('"different people"', () => {
  test('ends the hold, also when it is recorded on the other case, and can be retracted', async () => {
    const identity = identityOf('Wei', 'Wang', '1960-03-04');
    const [earlier, later] = [await registered(identity), await registered(identity)];
    const { body } = await decide('sara.senior', earlier, 'different');
    expect([body.inForce, await holdsOf(later), (await view(later)).relatedFiles]).toEqual([true, [], []]);
    expect((await retract(earlier, body.actId)).status).toBe(200);
    expect([await holdsOf(later), await matches(later)]).toMatchObject([['same-person'], [{ decided: null, answers: [] }]]);
  });

  test('needs a second senior officer to lift a hold caused by a refusal, and notifies monitors', async () => {
    const identity = identityOf('Wei', 'Wang', '1961-03-04');
    await refuse(await registered(identity));
    const file = await registered(identity);
    const first = await decide('sara.senior', file, 'different');
    expect([first.body.inForce, await holdsOf(file)]).toEqual([false, ['same-person']]);
    for (const user of ['sara.senior', 'omar.officer'] as const)
      expect((await decide(user, file, 'different')).body.type).toBe('/problems/separation-of-duties');
    expect([(await decide('selim.senior', file, 'different')).body.inForce, await holdsOf(file)]).toEqual([true, []]);
    expect((await intake.alert('AL-50', file))['audience']).toEqual([{ role: 'monitor' }]);
    await retract(file, first.body.actId);
    expect(await holdsOf(file)).toEqual(['same-person']);
  });

  test('frees a case from the other person’s consent withdrawal, but restores no approval', async () => {
    const identity = identityOf('Wei', 'Wang', '1962-03-04');
    const approved = await approvedAs(identity);
    const namesake = await registered(identity);
    await review('sara.senior', namesake, (await view(namesake)).relatedFiles);
    await withdrawConsent(namesake);
    const consentObstacles = async () =>
      (await intake.outside.query('SELECT consent_obstacles($1) AS found', [approved.returnId])).rows[0].found;
    expect(await consentObstacles()).not.toEqual([]);
    await decide('olga.officer', approved, 'different');
    expect((await decide('sara.senior', approved, 'different')).body.inForce).toBe(true);
    expect([await holdsOf(approved), await consentObstacles(), await intake.stateOf(approved)]).toEqual([[], [], 'suspended']);
  });

  test('cannot be concluded by the user who registered the case, even in SQL', async () => {
    const persons = [{ identity: identityOf('Wei', 'Wang', '1963-03-04') }];
    await register({ persons });
    const { caseRef } = (await intake.post('sara.senior', '/api/returns', { persons })).body;
    const [{ matchId }] = await matches({ caseRef } as CaseFile);
    const [{ id }] = (await intake.outside.query('SELECT return_id AS id FROM planned_return WHERE case_ref = $1', [caseRef])).rows;
    await actAs(intake.acts, SARA);
    await intake.acts.query(`SELECT set_config('app.user_id', recorded_by, false) FROM act WHERE return_id = $1 AND kind = 'submit'`, [id]);
    await intake.acts.query(
      `INSERT INTO identity_decision (act_id, return_id, match_id, answer, decided_by, is_final)
       VALUES ($1, $2, $3, 'different', current_setting('app.user_id'), true)`,
      [await act(intake.acts, id, 'different-people'), id, matchId],
    );
    expect(await holdsOf({ caseRef } as CaseFile)).toEqual(['same-person']);
  });

  test('lapses when a correction gives both the same passport', async () => {
    await registered(identityOf('Wei', 'Wang', '1964-03-04', 'E5678901'));
    const file = await registered(identityOf('Wei', 'Wang', '1964-03-04'));
    await decide('sara.senior', file, 'different');
    const persons = [{ personRef: (await view(file)).persons[0].personRef, identity: identityOf('Wei', 'Wang', '1964-03-04', 'E5678901') }];
    expect((await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
    expect(await holdsOf(file)).toEqual(['same-person']);
  });
});

test('the database refuses approval until simultaneous registrations are scored', async () => {
  const identity = identityOf('Efosa', 'Igbinade', '1950-03-04');
  let other: CaseFile;
  const file = await readyAs(identity, async () => void (other = await registered(identity)));
  await expect(approve(intake.acts, file)).rejects.toThrow('not scored yet');
  await intake.outside.query('SELECT link_and_hold_cases($1)', [[file.returnId]]);
  await intake.drain();
  expect([...(await holdsOf(file)), ...(await holdsOf(other))].includes('same-person')).toBe(true);
});

test('a case lists and decides only its own matches', async () => {
  const identity = identityOf('Wei', 'Wang', '1951-03-04');
  await registered(identity);
  const [{ matchId }] = await matches(await registered(identity));
  const unrelated = await intake.given();
  await addPerson(intake.acts, unrelated);
  expect(await matches(unrelated)).toEqual([]);
  const body = { answer: 'different', reasons: REASONS };
  expect((await intake.act('sara.senior', unrelated, `identity-matches/${matchId}/decision`, body, {})).status).toBe(404);
});
