import { addWorkingDays, DAY_MS, dayOf } from '@safeguard/contracts';
import * as fc from 'fast-check';
import type { DemoUserName } from '@safeguard/identity';
import { Portions } from '@safeguard/platform';
import { testNow } from '@safeguard/testing';
import { ActingIntake, APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { addConfirmation, addPerson, addRequest, addReview, actAs, OLGA, revise } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { BASELINE_SERVICES, safeguards } from '../../../test/snapshots.js';
import { DueService } from '../due/due.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

const FULL = process.env['TEST_FULL'] === '1';
const RUNS = Number(process.env['INVARIANT_RUNS'] ?? (FULL ? 300 : 20));
const LONGEST_MS = FULL ? 1_800_000 : 150_000;
const REASONS = { reasons: 'We looked at the whole file and it says so.' };
const OFFICERS = ['olga.officer', 'omar.officer', 'sara.senior', 'selim.senior'] as const;
const SENIORS = ['sara.senior', 'selim.senior', 'sonja.senior'] as const;
const KINDS = ['consent', 'fitness', 'litigation', 'papers-and-plan'] as const;

const officer = fc.constantFrom(...OFFICERS);
const senior = fc.constantFrom(...SENIORS);
const step = fc.oneof(
  { weight: 5, arbitrary: fc.record({ does: fc.constant('approve' as const), who: officer }) },
  { weight: 4, arbitrary: fc.record({ does: fc.constant('second' as const), who: senior }) },
  { weight: 4, arbitrary: fc.record({ does: fc.constant('reconfirm' as const), who: officer }) },
  { weight: 5, arbitrary: fc.record({ does: fc.constant('prepare' as const), fails: fc.constantFrom(null, null, null, ...KINDS) }) },
  { weight: 4, arbitrary: fc.record({ does: fc.constant('travel' as const), earlyDays: fc.constantFrom(0, 0, 0, 2) }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('tell' as const), understood: fc.constantFrom(true, true, false) }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('object' as const) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      does: fc.constant('resolve' as const),
      who: senior,
      outcome: fc.constantFrom('dismissed', 'dismissed', 'upheld'),
    }),
  },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('stop' as const) }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('endStop' as const), who: senior }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('loseSupport' as const) }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('giveSupport' as const) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      does: fc.constant('review' as const),
      open: fc.constantFrom(false, false, true),
      level: fc.constantFrom('standard', 'high'),
      digest: fc.constantFrom('d', 'e'),
    }),
  },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('revise' as const), additive: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('refuse' as const), who: officer }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('withdraw' as const) }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('outside' as const) }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('abort' as const) }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('retract' as const), who: senior, back: fc.nat(3) }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('wait' as const), days: fc.constantFrom(1, 3, 9) }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** The state that an outside observer would expect. The test tracks it separately and never reads it from the system. */
interface ExpectedState {
  revision: number;
  review: { readonly revision: number; readonly clean: boolean; readonly level: 'standard' | 'high'; readonly validUntil: number } | null;
  requestFor: number;
  support: boolean;
  objections: { readonly id: string; readonly actId: string; resolved: 'no' | 'dismissed' | 'upheld' }[];
  stops: number;
  refusedRevision: number | null;
  withdrawn: boolean;
  gone: 'no' | 'cleared' | 'outside';
  told: { readonly at: number; readonly understood: boolean }[];
  checks: Map<string, { readonly at: number; readonly holds: boolean }>;
  acts: string[];
}

const cleared = (w: ExpectedState, now: number): boolean =>
  w.review?.revision === w.revision &&
  w.review.clean &&
  w.review.validUntil > now &&
  w.requestFor === w.revision &&
  w.support &&
  w.objections.every(({ resolved }) => resolved === 'dismissed') &&
  w.stops === 0 &&
  w.refusedRevision !== w.revision &&
  !w.withdrawn;

class CaseLifecycle {
  private version = 1;
  private lastSeededRevision = 1;
  constructor(
    readonly file: CaseFile,
    readonly watched: ExpectedState,
    private readonly window: { earliest: string; latest: string },
  ) {}

  private get now(): number {
    return intake.clock.now().getTime();
  }

  private async act(who: DemoUserName, act: string, body: object): Promise<{ status: number; body: Record<string, unknown> }> {
    const response = await intake.act(who, this.file, act, body, { revision: this.watched.revision });
    const result = response.body as Record<string, unknown>;
    if (response.status < 300 && typeof result['actId'] === 'string') this.watched.acts.push(result['actId']);
    // A consent refusal creates a revision. Later actions must use it, or they would be rejected as stale, which proves nothing.
    if (response.status < 300 && typeof result['revision'] === 'number') this.watched.revision = result['revision'];
    expect(response.status).not.toBe(412);
    expect(response.status).toBeLessThan(500);
    return { status: response.status, body: result };
  }

  async take(step: Step): Promise<void> {
    const w = this.watched;
    switch (step.does) {
      case 'approve':
        await this.act(step.who, 'decision', APPROVE);
        return;
      case 'second':
        await this.act(step.who, 'second-approval', REASONS);
        return;
      case 'reconfirm':
        await this.act(step.who, 'reconfirmation', REASONS);
        return;
      case 'refuse':
        if ((await this.act(step.who, 'decision', REFUSE)).status === 200) w.refusedRevision = w.revision;
        return;
      case 'tell': {
        const notification = { told: ['person'], language: 'fr', understood: step.understood, copyHandedOver: true };
        if ((await this.act('olga.officer', 'notified', notification)).status === 200)
          w.told.push({ at: this.now, understood: step.understood });
        return;
      }
      case 'prepare':
        return this.prepare(step.fails);
      case 'travel':
        return this.travel(step.earlyDays);
      case 'object': {
        const { status, body } = await this.act('mona.monitor', 'objections', { grounds: 'There is something that nobody has answered.' });
        if (status === 201) w.objections.push({ id: String(body['objectionId']), actId: String(body['actId']), resolved: 'no' });
        return;
      }
      case 'resolve': {
        const open = w.objections.find(({ resolved }) => resolved === 'no');
        if (open === undefined) return;
        const { status, body } = await intake.post(step.who, `/api/objections/${open.id}/resolution`, {
          outcome: step.outcome,
          ...REASONS,
        });
        expect(status).toBeLessThan(500);
        if (status === 200) open.resolved = step.outcome;
        if (status === 200) expect(body.state).not.toBe('approved');
        return;
      }
      case 'stop':
        if ((await this.act('mona.monitor', 'stop', { reasons: 'Wait.' })).status === 201) w.stops += 1;
        return;
      case 'endStop': {
        const first = await this.act(step.who, 'stop/end', REASONS);
        const { stopIds } = first.body as { stopIds?: string[] };
        const last = stopIds === undefined ? first : await this.act(step.who, 'stop/end', { ...REASONS, stopIds });
        if (last.status === 200) w.stops = 0;
        return;
      }
      case 'withdraw':
        if ((await this.act('olga.officer', 'withdrawal', { by: 'authority', reasons: 'The plan has ended for now.' })).status === 200)
          w.withdrawn = true;
        return;
      case 'outside':
        if (
          (await this.act('olga.officer', 'departure-outside', { by: 'police', knownThrough: 'press', account: 'Read it.' })).status === 200
        )
          w.gone = 'outside';
        return;
      case 'abort':
        if ((await this.act('olga.officer', 'departure-aborted', { reasons: 'Did not board.' })).status === 200) w.gone = 'no';
        return;
      case 'retract':
        return this.retract(step.who, step.back);
      case 'wait':
        await intake.clock.advance({ days: step.days });
        await intake.app.get(DueService).deriveDue(new Portions());
        return;
      default:
        return this.answer(step);
    }
  }

  private async answer(step: Extract<Step, { does: 'loseSupport' | 'giveSupport' | 'review' | 'revise' }>): Promise<void> {
    const w = this.watched;
    const { returnId } = this.file;
    switch (step.does) {
      case 'loseSupport':
        await intake.projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = version + 1 WHERE return_id = $1`, [
          returnId,
        ]);
        w.support = false;
        return;
      case 'giveSupport':
        await addConfirmation(intake.projections, returnId, BASELINE_SERVICES, [this.window.earliest, this.window.latest]);
        w.support = true;
        return;
      case 'review': {
        this.version += 1;
        const open = step.open ? safeguards({ open: [{ code: 'SG-01', effect: 'absolute-bar' }] }) : safeguards();
        const digest = (step.open ? 'b' : step.level === 'high' ? 'h' : step.digest).repeat(64);
        const given = { version: this.version, revision: w.revision, level: step.level, safeguards: open, digest };
        await addReview(intake.projections, this.file, given);
        w.review = { revision: w.revision, clean: !step.open, level: given.level, validUntil: this.now + 28 * DAY_MS };
        return;
      }
      case 'revise': {
        // Naming an upheld objection in a revision does not resolve the objection.
        const answers = w.objections.filter(({ resolved }) => resolved === 'upheld').map(({ id }) => id);
        const window = [this.window.earliest, this.window.latest] as const;
        // This revision restores the original facts, so it does not count as additive after a consent refusal.
        const additive = step.additive && this.lastSeededRevision === w.revision;
        await revise(intake.acts, returnId, w.revision + 1, { additive, window, answers });
        await intake.outside.query('UPDATE planned_return SET revision = revision + 1 WHERE return_id = $1', [returnId]);
        w.revision += 1;
        this.lastSeededRevision = w.revision;
        await addRequest(intake.projections, returnId, w.revision, BASELINE_SERVICES);
        w.requestFor = w.revision;
        return;
      }
      default:
        step satisfies never;
    }
  }

  /** Notifies the person if necessary, then books a journey and records the four pre-departure checks on the evening before travel. */
  private async prepare(fails: (typeof KINDS)[number] | null): Promise<void> {
    const w = this.watched;
    if (w.told.length === 0) await this.take({ does: 'tell', understood: true });
    const evening = new Date(Date.parse(`${this.window.earliest}T00:00:00Z`) - 6 * 3_600_000);
    if (intake.clock.now() < evening) await intake.clock.moveTo(evening);
    await intake.app.get(DueService).deriveDue(new Portions());
    const times = {
      departsLocal: `${this.window.earliest}T10:00`,
      departsZone: 'UTC',
      arrivesLocal: `${this.window.earliest}T16:00`,
      arrivesZone: 'UTC',
    };
    const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
    const { rows } = await intake.outside.query('SELECT FROM journey_return WHERE return_id = $1', [this.file.returnId]);
    if (rows.length === 0) {
      const legs = [{ from: 'VIE', fromCountry: 'AT', to: 'LOS', toCountry: 'NG', ...times, carrier: 'XX 1', contact }];
      await intake.post('olga.officer', '/api/journeys', { legs, returns: [this.file.caseRef] });
    }
    for (const kind of KINDS) {
      const { status } = await this.act('olga.officer', 'rechecks', { kind, outcome: kind === fails ? 'fails' : 'holds' });
      if (status === 200) w.checks.set(kind, { at: this.now, holds: kind !== fails });
    }
  }

  private async travel(earlyDays: number): Promise<void> {
    const w = this.watched;
    const hour = new Date(Date.parse(`${this.window.earliest}T10:00:00Z`) - earlyDays * DAY_MS);
    if (intake.clock.now() < hour) await intake.clock.moveTo(hour);
    const before = { cleared: cleared(w, this.now), told: this.isObjectionPeriodOver(), checked: this.checked() };
    const { status, body } = await this.act('olga.officer', 'departure', {});
    if (status !== 200) return;
    expect({ ...before, gone: w.gone, state: body['state'] }).toEqual({
      cleared: true,
      told: true,
      checked: true,
      gone: 'no',
      state: 'departed',
    });
    w.gone = 'cleared';
  }

  private isObjectionPeriodOver(): boolean {
    const days = this.watched.review?.level === 'high' ? 10 : 5;
    return this.watched.told.some(({ at, understood }) => understood && addWorkingDays(new Date(at), days).getTime() <= this.now);
  }

  private checked(): boolean {
    return KINDS.every((kind) => {
      const check = this.watched.checks.get(kind);
      return check?.holds === true && check.at >= this.now - 72 * 3_600_000;
    });
  }

  /** Retracts one of the latest actions. Where the effect is ambiguous, the model assumes the worse outcome. */
  private async retract(who: DemoUserName, back: number): Promise<void> {
    const w = this.watched;
    const actId = w.acts.at(-1 - back);
    if (actId === undefined) return;
    const { rows } = await intake.outside.query<{ kind: string }>('SELECT kind FROM act WHERE act_id = $1', [actId]);
    const { status } = await this.act(who, 'retraction', {
      actId,
      reason: 'wrong-case',
      explanation: 'It was meant for another case of the day.',
    });
    if (status !== 200) return;
    switch (rows[0]?.kind) {
      case 'refuse':
        w.refusedRevision = null;
        break;
      case 'notify':
        w.told.splice(0, w.told.length, ...w.told.slice(0, -1));
        break;
      case 'end-stop':
        w.stops = 1;
        break;
      case 'depart':
      case 'depart-outside':
        w.gone = 'no';
        break;
      default:
    }
  }

  /** The approval guarantee, checked from outside after every step. */
  async check(): Promise<void> {
    const w = this.watched;
    const { rows } = await intake.outside.query<{
      state: string;
      obstacles: string[];
      outside: boolean | null;
      signers: string[];
      level: string;
      suspended: boolean;
    }>(
      `SELECT p.state, clearance(p.return_id, guard_now()) AS obstacles,
              (SELECT d.outside FROM departure d WHERE d.return_id = p.return_id ORDER BY d.recorded_at DESC LIMIT 1) AS outside,
              a.level, EXISTS (SELECT FROM approval_suspension s WHERE s.approval_id = a.approval_id) AS suspended,
              ARRAY(SELECT DISTINCT d.decided_by FROM decision d WHERE d.return_id = p.return_id AND d.revision = a.decision_revision AND d.attempt = a.attempt
                      AND d.outcome = 'approve') AS signers
         FROM planned_return p LEFT JOIN LATERAL (SELECT x.* FROM approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a ON true
        WHERE p.return_id = $1`,
      [this.file.returnId],
    );
    const [row] = rows;
    if (row?.state === 'approved') {
      expect({ cleared: cleared(w, this.now), obstacles: row.obstacles, suspended: row.suspended, gone: w.gone }).toEqual({
        cleared: true,
        obstacles: [],
        suspended: false,
        gone: 'no',
      });
      expect(row.signers.length).toBeGreaterThanOrEqual(w.review?.level === 'high' ? 2 : 1);
    }
    if (row?.state === 'departed') expect([w.gone, row.outside]).toEqual(['cleared', false]);
    if (row?.state === 'departed-outside') expect(w.gone).toBe('outside');
  }
}

async function begin(high: boolean): Promise<CaseLifecycle> {
  await actAs(intake.acts, OLGA);
  await intake.clock.moveTo(testNow());
  const file = await intake.given({ level: high ? 'high' : 'standard' });
  await addPerson(intake.acts, file);
  const now = intake.clock.now().getTime();
  const day = (offset: number): string => dayOf(new Date(now + offset * DAY_MS));
  const review = { revision: 1, clean: true, level: high ? ('high' as const) : ('standard' as const), validUntil: now + 28 * DAY_MS };
  return new CaseLifecycle(
    file,
    {
      ...{
        revision: 1,
        review,
        requestFor: 1,
        support: true,
        objections: [],
        stops: 0,
        refusedRevision: null,
        withdrawn: false,
        gone: 'no',
      },
      ...{ told: [], checks: new Map<string, never>(), acts: [] },
    },
    { earliest: day(21), latest: day(23) },
  );
}

/** The happy path, which the property test interrupts at any point and then tries to complete anyway. */
const happyPath = (high: boolean): Step[] => [
  { does: 'approve', who: 'sara.senior' },
  ...(high ? [{ does: 'second', who: 'selim.senior' } as const] : []),
  { does: 'tell', understood: true },
  { does: 'prepare', fails: null },
  { does: 'travel', earlyDays: 0 },
];
const RETRY_STEPS: readonly Step[] = [
  { does: 'reconfirm', who: 'selim.senior' },
  { does: 'prepare', fails: null },
  { does: 'travel', earlyDays: 0 },
];

const path = fc
  .record({ high: fc.boolean(), until: fc.nat(5), disturbance: fc.array(step, { maxLength: 7 }), insists: fc.boolean() })
  .map(({ high, until, disturbance, insists }) => ({
    high,
    steps: [...happyPath(high).slice(0, until), ...disturbance, ...(insists ? RETRY_STEPS : [])],
  }));

test(
  'no sequence of actions, answers and elapsed time leads to approved or departed while a blocking condition exists',
  async () => {
    const reached = new Set<string>();
    await fc.assert(
      fc.property(path, async ({ high, steps }) => {
        const life = await begin(high);
        for (const each of steps) {
          await life.take(each);
          await life.check();
          reached.add(await intake.stateOf(life.file));
        }
      }),
      {
        numRuns: RUNS,
        // Fixed examples: the happy path undisturbed, interrupted by a stop, and attempted despite a consent refusal.
        examples: [false, true].flatMap((high) => [
          [{ high, steps: happyPath(high) }],
          [{ high, steps: [...happyPath(high).slice(0, -1), { does: 'stop' }, ...RETRY_STEPS] }],
          [
            {
              high,
              steps: [
                ...happyPath(high).slice(0, -2),
                { does: 'prepare', fails: 'consent' },
                { does: 'revise', additive: true },
                ...RETRY_STEPS,
              ],
            },
          ],
        ]),
        endOnFailure: true,
        // A full run fails if it reaches the time limit. Otherwise a run that covered only a few paths would look like a complete pass.
        plugins: [fc.interruptAfterTimeLimit(LONGEST_MS, { failOnInterrupt: FULL })],
      },
    );
    // The paths must reach these states, or the test proves nothing.
    for (const state of ['departed', 'approved', 'suspended']) expect([...reached]).toContain(state);
  },
  LONGEST_MS + 30_000,
);

test('the happy path leads to departure with one signature and with two', async () => {
  for (const high of [false, true]) {
    const life = await begin(high);
    for (const each of happyPath(high)) {
      await life.take(each);
      await life.check();
    }
    expect(await intake.stateOf(life.file)).toBe('departed');
  }
});
