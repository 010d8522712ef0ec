import type { DemoUserName } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Portions } from '@safeguard/platform';
import { ActingIntake, APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { addConfirmation, addPerson, actAs, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { BASELINE_SERVICES } from '../../../test/snapshots.js';
import { DueService } from '../due/due.service.js';
import { CaseStateService } from './case-state.service.js';
import { isTurnOf } from './your-turn.js';
import type { NextStep } from './your-turn.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

test.each<[string, Partial<NextStep>, readonly [olga: boolean, omar: boolean, sara: boolean, selim: boolean]]>([
  ['an officer’s, of a case nobody answers for', {}, [true, true, false, false]],
  ['an officer’s', { actsInPerson: 'olga' }, [true, false, false, false]],
  ['an officer’s, where a senior officer answers for the case', { actsInPerson: 'sara' }, [false, false, true, false]],
  ['an officer’s, when the responsible officer is barred', { actsInPerson: 'olga', barred: ['olga'] }, [false, true, false, false]],
  ['a senior officer’s', { turnOf: 'senior-officer', actsInPerson: 'olga' }, [false, false, true, true]],
  ['a senior officer’s, who may not', { turnOf: 'senior-officer', actsInPerson: 'sara', barred: ['sara'] }, [false, false, false, true]],
  ['others’', { turnOf: 'physician', actsInPerson: 'olga' }, [false, false, false, false]],
])('whose turn it is to take a step that is %s', (_, next, expected) => {
  const people = { olga: 'officer', omar: 'officer', sara: 'senior-officer', selim: 'senior-officer' };
  const step: NextStep = { turnOf: 'officer', actsInPerson: null, barred: [], ...next };
  expect(Object.entries(people).map(([userId, role]) => isTurnOf({ userId, roles: [role] }, step))).toEqual(expected);
});

const REASONS = { reasons: 'I read the whole file for myself, and it holds.' };
const GROUNDS = { grounds: 'The person told me that she fears to be found there.' };
const OFFICERS = ['olga.officer', 'omar.officer', 'sara.senior', 'selim.senior', 'sonja.senior'] as const satisfies DemoUserName[];
type Officer = (typeof OFFICERS)[number];

async function account(user: DemoUserName): Promise<string> {
  await intake.get(user, '/api/returns?limit=1');
  return `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`;
}
const issued = async (file: CaseFile, kind: string, by: Officer): Promise<void> => {
  await intake.outside.query('UPDATE evidence SET issuer_user = $3 WHERE return_id = $1 AND kind = $2', [
    file.returnId,
    kind,
    await account(by),
  ]);
};
const objected = async (file: CaseFile): Promise<string> => {
  const { body } = await intake.act('mona.monitor', file, 'objections', GROUNDS, {});
  return `/api/objections/${body.objectionId as string}/resolution`;
};

/** Makes the case due and derives its state, because the test wrote its rows directly. */
const deriveNow = async ({ returnId }: CaseFile): Promise<void> => {
  await intake.outside.query(`UPDATE planned_return SET next_change_at = guard_now() - interval '1 second' WHERE return_id = $1`, [
    returnId,
  ]);
  await intake.app.get(DueService).deriveDue(new Portions());
  // The service's own worker may have taken the case first and still be processing it.
  await intake.outside.query('SELECT FROM planned_return WHERE return_id = $1 FOR SHARE', [returnId]);
};

interface Scenario {
  readonly given: () => Promise<CaseFile>;
  readonly about: string;
  readonly yours: readonly Officer[];
  /** Officers who have the required grade but a conflicting role. */
  readonly barred: readonly Officer[];
  /** Performs the step. */
  readonly take: (user: Officer, file: CaseFile) => Promise<{ readonly status: number }>;
}

const decide = (user: Officer, file: CaseFile) => intake.act(user, file, 'decision', APPROVE);
const second = (user: Officer, file: CaseFile) => intake.act(user, file, 'second-approval', REASONS);

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'a critical case whose danger a senior officer assessed': {
    given: async () => {
      const file = await intake.given({ level: 'critical' });
      await issued(file, 'EV-01', 'sara.senior');
      return file;
    },
    about: 'decision',
    yours: ['selim.senior', 'sonja.senior'],
    barred: ['sara.senior'],
    take: decide,
  },
  'a case that one senior officer signed, and for which another put an objection aside': {
    given: async () => {
      const file = await intake.given({ level: 'high' });
      const aside = { outcome: 'dismissed', reasons: 'The assessment answers exactly this fear.' };
      expect((await intake.post('selim.senior', await objected(file), aside)).status).toBe(200);
      expect((await decide('sonja.senior', file)).status).toBe(200);
      return file;
    },
    about: 'second-signature',
    yours: ['sara.senior'],
    barred: ['selim.senior', 'sonja.senior'],
    take: second,
  },
  'a case that was signed by the one whom a deputy stands in for': {
    given: async () => {
      const file = await intake.given({ level: 'high' });
      const put = (path: string, body: object) =>
        intake.send('put', 'olga.officer', `/api/returns/${file.caseRef}/${path}`, body, { revision: 1 });
      expect((await put('assignment', { officer: await account('selim.senior') })).status).toBe(200);
      const deputy = { deputy: await account('sara.senior'), from: '2026-01-01', until: '2026-01-03' };
      expect((await put('deputy', deputy)).status).toBe(200);
      expect((await decide('selim.senior', file)).status).toBe(200);
      return file;
    },
    about: 'second-signature',
    yours: ['sonja.senior'],
    barred: ['selim.senior', 'sara.senior'],
    take: second,
  },
  'a suspended approval that took two, after a halt that a senior officer ended': {
    given: async () => {
      const file = await intake.given({ level: 'high' });
      await decide('olga.officer', file);
      expect((await second('selim.senior', file)).status).toBe(200);
      await intake.act('mona.monitor', file, 'stop', { reasons: 'Wait.' }, {});
      expect((await intake.act('sara.senior', file, 'stop/end', REASONS)).status).toBe(200);
      return file;
    },
    about: 'reconfirmation',
    yours: ['selim.senior', 'sonja.senior'],
    barred: ['sara.senior'],
    take: (user, file) => intake.act(user, file, 'reconfirmation', REASONS),
  },
  'an approved return that a senior officer stopped': {
    given: async () => {
      const file = await intake.given();
      await decide('sonja.senior', file);
      await intake.act('sara.senior', file, 'stop', { reasons: 'Wait.' }, {});
      return file;
    },
    about: 'halted',
    yours: ['selim.senior'],
    barred: ['sara.senior', 'sonja.senior'],
    take: (user, file) => intake.act(user, file, 'stop/end', REASONS),
  },
  'an objection to what a senior officer signed': {
    given: async () => {
      const file = await intake.given({ level: 'high' });
      await decide('sara.senior', file);
      await objected(file);
      return file;
    },
    about: 'objection',
    yours: ['selim.senior', 'sonja.senior'],
    barred: ['sara.senior'],
    take: async (user, file) => {
      const { rows } = await intake.outside.query<{ id: string }>('SELECT objection_id AS id FROM objection WHERE return_id = $1', [
        file.returnId,
      ]);
      return intake.post(user, `/api/objections/${rows[0]!.id}/resolution`, { outcome: 'dismissed', ...REASONS });
    },
  },
  'a return whose responsible officer took back the refusal of another': {
    given: async () => {
      const file = await intake.given();
      const { body } = await intake.act('sara.senior', file, 'decision', REFUSE);
      const back = { actId: body.actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
      expect((await intake.act('selim.senior', file, 'retraction', back, {})).status).toBe(200);
      await intake.outside.query('UPDATE planned_return SET responsible_officer = $2 WHERE return_id = $1', [
        file.returnId,
        await account('selim.senior'),
      ]);
      return file;
    },
    about: 'decision',
    yours: ['olga.officer', 'omar.officer', 'sonja.senior'],
    barred: ['selim.senior'],
    take: decide,
  },
};

test.each(Object.entries(SCENARIOS))(
  '%s: the worklist, the case view and the guards agree on whose turn it is',
  async (_, { given, about, yours, barred, take }) => {
    const file = await given();
    await deriveNow(file);
    const rowOf = async (user: Officer) => {
      const { items } = (await intake.get(user, '/api/returns')).body as {
        items: { caseRef: string; turnOf: string; yourTurn: boolean }[];
      };
      return items.find(({ caseRef }) => caseRef === file.caseRef);
    };
    for (const user of OFFICERS) {
      const { turn, yourTurn } = (await intake.get(user, `/api/returns/${file.caseRef}`)).body;
      expect([user, turn.about, yourTurn]).toEqual([user, about, yours.includes(user)]);
      expect([user, await rowOf(user)]).toEqual([user, expect.objectContaining({ turnOf: turn.whose, yourTurn })]);
      if (about !== 'second-signature' || !user.endsWith('.senior')) continue;
      const { items } = (await intake.get(user, '/api/returns?awaitsSecondSignature=true')).body as { items: CaseFile[] };
      expect([user, items.some(({ caseRef }) => caseRef === file.caseRef)]).toEqual([user, yourTurn]);
    }
    for (const user of barred) expect([user, (await take(user, file)).status]).toEqual([user, 403]);
    expect((await take(yours[0]!, file)).status).toBe(200);
  },
);

test.each([
  ['is at work', 'seen_at = seen_at', false],
  ['is a machine', 'user_id = gen_random_uuid()', true],
  ['has not been seen for five weeks', `seen_at = seen_at - interval '36 days'`, true],
  ['went to another authority', `organisation = 'authority-south'`, true],
  ['is an officer no more', 'grade = NULL', true],
])('decides whether it is a colleague’s turn when the responsible officer %s', async (officer, change, isColleaguesTurn) => {
  const file = await intake.given();
  await intake.outside.query(`INSERT INTO account VALUES ($1, 'authority-north', 'officer', guard_now())`, [officer]);
  await intake.outside.query(`UPDATE account SET ${change} WHERE user_id = $1`, [officer]);
  await intake.outside.query('UPDATE planned_return SET responsible_officer = $2 WHERE return_id = $1', [file.returnId, officer]);
  await deriveNow(file);
  const { items } = (await intake.get('omar.officer', '/api/returns')).body;
  expect(items).toContainEqual(expect.objectContaining({ caseRef: file.caseRef, yourTurn: isColleaguesTurn }));
  expect((await intake.get('omar.officer', `/api/returns/${file.caseRef}`)).body.yourTurn).toBe(isColleaguesTurn);
});

test('the officer who registered a return is not asked to review the person’s linked cases', async () => {
  const token = 7;
  await addPerson(intake.acts, await intake.given(), token);
  await actAs(intake.acts, { user: await account('sara.senior') });
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  const yours = async (user: Officer) => (await intake.get(user, `/api/returns/${file.caseRef}`)).body;
  expect(await yours('sara.senior')).toMatchObject({ turn: { about: 'earlier-file' }, yourTurn: false });
  expect(await yours('selim.senior')).toMatchObject({ turn: { about: 'earlier-file' }, yourTurn: true });
});

test('a suspended approval waits for the partner and then for reconfirmation, although its reasons stay the same', async () => {
  const file = await intake.given({ level: 'high' });
  await decide('olga.officer', file);
  await second('selim.senior', file);
  const stored = async () => {
    await deriveNow(file);
    const { rows } = await intake.outside.query('SELECT state, turn_of, turn_about FROM planned_return WHERE return_id = $1', [
      file.returnId,
    ]);
    return rows[0];
  };
  await intake.projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 2 WHERE return_id = $1`, [file.returnId]);
  expect(await stored()).toEqual({ state: 'suspended', turn_of: 'partner-coordinator', turn_about: null });
  await addConfirmation(intake.projections, file.returnId, BASELINE_SERVICES);
  expect(await stored()).toEqual({ state: 'suspended', turn_of: 'senior-officer', turn_about: 'reconfirmation' });
});

test.each([
  ['ready-for-decision', BASELINE_SERVICES],
  ['awaiting-support', null],
])('a case that stays %s moves up in the worklist with its level', async (state, confirmed) => {
  const file = await intake.given({ confirmed });
  const stored = async () => {
    const hour = `SELECT state, date_part('hour', due_at AT TIME ZONE 'UTC') AS rank FROM planned_return WHERE return_id = $1`;
    return (await intake.outside.query(hour, [file.returnId])).rows[0];
  };
  await deriveNow(file);
  expect(await stored()).toEqual({ state, rank: 3 });
  await intake.outside.query(`UPDATE risk_review SET overall_level = 'elevated' WHERE return_id = $1`, [file.returnId]);
  // The test re-derives directly, because making the case due would rewrite the whole row anyway.
  const olga = { userId: OLGA.user, organisation: file.organisation, roles: ['officer'] };
  await intake.app.get(Transactions).run(olga, (tx) => intake.app.get(CaseStateService).rederive(tx, [file.returnId], intake.clock.now()));
  expect(await stored()).toEqual({ state, rank: 2 });
});

test('a return under a moratorium waits for the role that can end it', async () => {
  const file = await intake.given();
  const turn = async () => {
    await deriveNow(file);
    const { body } = await intake.get('selim.senior', `/api/returns/${file.caseRef}`);
    return [body.turn.about, body.turn.whose, body.yourTurn];
  };
  const order = (user: DemoUserName, source: string) => intake.post(user, '/api/suspensions', { source, country: 'NG', ...REASONS });
  expect((await order('mona.monitor', 'monitor')).status).toBe(201);
  expect(await turn()).toEqual(['suspended-by-order', 'monitor', false]);
  expect((await order('sara.senior', 'authority')).status).toBe(201);
  expect(await turn()).toEqual(['suspended-by-order', 'senior-officer', true]);
});
