import { messageOf, ReturnRevised, SupportStandingQuestion } from '@safeguard/contracts';
import type { ReturnSubmitted, ServiceCode } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId, Problem } from '@safeguard/platform';
import { sampleSize } from '@safeguard/testing';
import * as fc from 'fast-check';
import { BASELINE_SERVICES, facts, PartnerHarness, TODAY } from '../../../test/harness.js';
import { AnswerService } from '../../support/confirmation/answer.service.js';
import { ConfirmationService } from '../../support/confirmation/confirmation.service.js';
import { FreshnessCheckService } from '../../support/confirmation/freshness-check.service.js';
import { ReturnEventService } from '../../support/return-event/return-event.service.js';
import { IntakeFactsService } from '../../support/support-request/intake-facts.service.js';
import { CapacityService } from './capacity.service.js';

const HISTORIES = Number(process.env['TEST_HISTORIES'] ?? sampleSize(20, 500));
const CASES = 4;
const SERVICES: readonly ServiceCode[] = [...(BASELINE_SERVICES as ServiceCode[]), 'SV-03', 'SV-04'];
const WINDOWS = [
  { earliest: '2027-03-22', latest: '2027-03-24' },
  { earliest: '2027-03-23', latest: '2027-03-23' },
  { earliest: '2027-03-26', latest: '2027-03-28' },
  { earliest: '2027-05-03', latest: '2027-05-05' },
];
const PARTNERS = ['ngo-harbour', 'ngo-lighthouse'] as const;

type Act =
  | { readonly act: 'confirm' | 'decline' | 'withdraw' | 'reaffirm'; readonly of: number; readonly by: number; readonly part: number }
  | { readonly act: 'revise'; readonly of: number; readonly window: number }
  | { readonly act: 'approve' | 'refuse' | 'end'; readonly of: number }
  | { readonly act: 'count'; readonly by: number; readonly service: number; readonly free: number; readonly night: number }
  /** After all other actions have finished, days pass and due work runs. */
  | { readonly act: 'wait'; readonly days: number };

const of = fc.nat(CASES - 1);
const by = fc.nat(PARTNERS.length - 1);
const acts = (...names: ('confirm' | 'decline' | 'withdraw' | 'reaffirm')[]): fc.Arbitrary<Act> =>
  fc.record({ act: fc.constantFrom(...names), of, by, part: fc.nat(1023) });
const history = fc.array(
  fc.oneof(
    { weight: 8, arbitrary: acts('confirm') },
    { weight: 3, arbitrary: acts('decline', 'withdraw', 'reaffirm') },
    { weight: 2, arbitrary: fc.record({ act: fc.constant('revise' as const), of, window: fc.nat(WINDOWS.length - 1) }) },
    { weight: 3, arbitrary: fc.record({ act: fc.constant('approve' as const), of }) },
    { weight: 1, arbitrary: fc.record({ act: fc.constantFrom('refuse' as const, 'end' as const), of }) },
    {
      weight: 3,
      arbitrary: fc.record({
        act: fc.constant('count' as const),
        by,
        service: fc.nat(SERVICES.length - 1),
        free: fc.nat(2),
        night: fc.nat(20),
      }),
    },
    { weight: 1, arbitrary: fc.record({ act: fc.constant('wait' as const), days: fc.integer({ min: 1, max: 40 }) }) },
  ),
  { minLength: 3, maxLength: 12 },
);

let service: PartnerHarness;
beforeAll(async () => {
  service = await PartnerHarness.start();
  // Outbox messages are published on commit, so a trigger copies them for later inspection.
  await service.db.query(`
    CREATE TABLE said (type text NOT NULL, body jsonb NOT NULL);
    CREATE FUNCTION keep_said() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
      BEGIN INSERT INTO public.said VALUES (NEW.routing_key, convert_from(NEW.body, 'UTF8')::jsonb); RETURN NULL; END $$;
    CREATE TRIGGER kept AFTER INSERT ON outbox FOR EACH ROW EXECUTE FUNCTION keep_said();`);
});
afterAll(() => service.stop());

/**
 * Queries for violations of the invariants. Counters must stay within capacity and equal the reservations, so that nothing is overbooked.
 */
const INVARIANTS: Readonly<Record<string, string>> = {
  'a day on which more is held than there is': 'SELECT FROM capacity_month WHERE 0 > ANY (free) OR 0 > ANY (held)',
  'days that are not the sum of what is reserved': `SELECT FROM (
      SELECT partner_service_id, d::date AS day, sum(units) AS units FROM reservation, generate_series(held_from::timestamp, held_until, '1 day') AS d
      WHERE NOT released GROUP BY 1, 2) r
    FULL JOIN (SELECT partner_service_id, month + n::integer - 1 AS day, h AS held FROM capacity_month, unnest(held) WITH ORDINALITY AS d (h, n)
      WHERE h <> 0) c USING (partner_service_id, day) WHERE r.units IS DISTINCT FROM c.held`,
  'a reservation of a confirmation that ended': `SELECT FROM reservation JOIN confirmation USING (confirmation_id)
    WHERE NOT released AND state NOT IN ('standing', 'awaiting-call-back', 'moved')`,
  'a confirmed service without its places': `SELECT FROM confirmation k, unnest(k.services) AS s (code) WHERE k.state IN ('standing', 'moved')
    AND NOT EXISTS (SELECT FROM reservation r WHERE r.confirmation_id = k.confirmation_id AND r.code = s.code)`,
  'a service confirmed twice in one case': `SELECT FROM confirmation k, unnest(services) AS s (code) WHERE state IN ('standing', 'moved')
    GROUP BY k.case_ref, s.code HAVING count(*) > 1`,
  'two who lead': `SELECT FROM confirmation WHERE state IN ('standing', 'moved') AND lead GROUP BY case_ref HAVING count(*) > 1`,
  'a confirmation that does not cover the days of its case': `SELECT FROM confirmation k JOIN support_case c USING (case_ref)
      JOIN support_request r ON r.support_request_id = c.support_request_id
    WHERE k.state IN ('standing', 'moved') AND (k.covers_from > r.earliest OR k.covers_to < r.latest)`,
  'something kept for a case that is closed': `SELECT FROM confirmation JOIN support_case USING (case_ref)
    WHERE state IN ('standing', 'moved') AND phase IN ('refused', 'withdrawn')`,
  'somebody asked about a case that is closed': `SELECT FROM offer JOIN support_case USING (case_ref)
    WHERE state IN ('open', 'silent') AND phase IN ('refused', 'withdrawn')`,
  'an offer that is not of the current request': `SELECT FROM offer o JOIN support_case c USING (case_ref)
    WHERE o.state IN ('open', 'silent', 'confirmed') AND o.support_request_id <> c.support_request_id`,
  // Intake suspends an approval when it is notified of lost support, and when it records a revision itself. Its database enforces that
  // (guard-approval.spec.ts).
  'an approval that lost support of which nobody was told': `SELECT FROM relied_on a JOIN support_case c USING (case_ref)
      JOIN support_request r ON r.support_request_id = c.support_request_id
    WHERE c.revision = a.revision AND c.phase = 'approved'
      AND EXISTS (SELECT FROM jsonb_array_elements(r.services) AS s (need) WHERE NOT EXISTS (SELECT FROM confirmation k
        WHERE k.case_ref = a.case_ref AND k.state = 'standing' AND s.need ->> 'code' = ANY (k.services)))
      AND NOT EXISTS (SELECT FROM said WHERE type IN ('support.withdrawn', 'support.lapsed')
        AND (body ->> 'confirmationId')::uuid = ANY (a.confirmations))`,
};

test("no sequence of actions and delays overbooks a service or removes an approval's support without a message", async () => {
  await service.db.query('CREATE TABLE relied_on (case_ref uuid PRIMARY KEY, revision integer NOT NULL, confirmations uuid[] NOT NULL)');
  await fc.assert(
    fc.property(history, async (what) => {
      const world = await World.create();
      const each = Array.from({ length: CASES }, (_, index) => index);
      // Most cases start approved, so that there are approvals that can lose their support.
      await Promise.all(each.map((index) => world.carryOut({ act: 'confirm', of: index, by: index % 2, part: 0 })));
      await Promise.all(each.map((index) => world.carryOut({ act: 'approve', of: index })));
      for (const round of roundsOf(what)) await Promise.all(round.map((act) => world.carryOut(act)));
      const broken = await service.rows<{ law: string }>(
        Object.entries(INVARIANTS)
          .map(([law, counterExample]) => `SELECT '${law}' AS law WHERE EXISTS (${counterExample})`)
          .join(' UNION ALL '),
      );
      expect(broken.map(({ law }) => law)).toEqual([]);
      approvals += world.approved;
      confirmations += world.confirmed;
    }),
    { numRuns: HISTORIES, endOnFailure: true },
  );
  // Checks that the invariants did not hold merely because nothing happened.
  expect(approvals).toBeGreaterThan(HISTORIES);
  expect(confirmations).toBeGreaterThan(HISTORIES);
}, 3_600_000);

/** The actions of one round run concurrently. Time passes only between rounds. */
function roundsOf(what: readonly Act[]): Act[][] {
  const rounds: Act[][] = [[]];
  for (const act of what) {
    if (act.act === 'wait') rounds.push([act], []);
    else rounds.at(-1)!.push(act);
  }
  return rounds;
}

let approvals = 0;
let confirmations = 0;

class World {
  approved = 0;
  confirmed = 0;
  private readonly versions = new Map<string, number>();

  private constructor(
    private readonly cases: { message: ReturnSubmitted; requestId: string }[],
    private readonly partners: readonly { readonly partnerId: string; readonly services: Readonly<Record<string, string>> }[],
  ) {}

  static async create(): Promise<World> {
    service.clock.set(`${TODAY}T09:00:00.000Z`);
    await service.db.query(`DELETE FROM relied_on; DELETE FROM said; DELETE FROM reservation; DELETE FROM confirmation; DELETE FROM offer;
      DELETE FROM support_request; DELETE FROM support_case; DELETE FROM capacity_question; DELETE FROM capacity_month;
      DELETE FROM partner_service; DELETE FROM partner_place; DELETE FROM partner; DELETE FROM destination_without_partner;`);
    const partners = PARTNERS.map((organisation, index) => {
      const services = Object.fromEntries(SERVICES.map((code) => [code, newId()]));
      return { organisation, partnerId: newId(), placeId: newId(), places: 3 - index, services };
    });
    await service.db.query(
      `WITH p AS (SELECT * FROM jsonb_to_recordset($1::jsonb) AS p ("partnerId" uuid, "placeId" uuid, organisation text, places integer, services jsonb)),
         partners AS (INSERT INTO partner (partner_id, organisation, name, status, vetting_expires_on, registration_expires_on,
             code_of_conduct_on, data_protection_until, conflict_declared_on, languages, created_at, updated_at)
           SELECT "partnerId", organisation, organisation, 'vetted', '2030-01-01', '2030-01-01', '2026-01-01', '2030-01-01', '2027-01-01',
             '{ro}', $2, $2 FROM p),
         places AS (INSERT INTO partner_place (partner_place_id, partner_id, country, label, premises)
           SELECT "placeId", "partnerId", 'MD', 'House', '{MD-BA}' FROM p)
       INSERT INTO partner_service (partner_service_id, partner_id, partner_place_id, code, places, capacity_confirmed_at)
       SELECT s.value::uuid, "partnerId", "placeId", s.key, places, $2 FROM p, jsonb_each_text(p.services) AS s`,
      [JSON.stringify(partners), service.clock.now()],
    );
    const world = new World([], partners);
    const messages = Array.from({ length: CASES }, (_, index) =>
      facts(index % 2 === 0 ? {} : { facts: { ...facts().facts, safeHousing: 'no' } }),
    );
    await world.asSystem((tx) => service.app.get(IntakeFactsService).ask(tx, messages));
    const requests = await service.rows<{ ref: string; id: string }>(
      'SELECT case_ref AS ref, support_request_id AS id FROM support_request',
    );
    world.cases.push(...messages.map((message) => ({ message, requestId: requests.find(({ ref }) => ref === message.caseRef)!.id })));
    return world;
  }

  async carryOut(act: Act): Promise<void> {
    try {
      await this.attempt(act);
    } catch (error) {
      // Refusals are expected. Any other error is a bug.
      if (!(error instanceof Problem) || error.status >= 500) throw error;
    }
  }

  private async attempt(act: Act): Promise<void> {
    const answers = service.app.get(AnswerService);
    switch (act.act) {
      case 'confirm': {
        const required = act.of % 2 === 0 ? SERVICES.slice(0, BASELINE_SERVICES.length) : SERVICES;
        const services = act.part % 3 < 2 ? required : required.filter((_, index) => (act.part & (1 << index)) !== 0);
        if (services.length === 0) return;
        const dto = { services: [...services], coversFrom: '2027-03-20', coversTo: '2027-03-28' };
        await service.app.get(ConfirmationService).confirm(coordinator(act.by), this.at(act.of).requestId, dto);
        this.confirmed += 1;
        return;
      }
      case 'decline':
        await answers.decline(coordinator(act.by), this.at(act.of).requestId, { reason: 'capacity' });
        return;
      case 'withdraw':
        await answers.withdraw(coordinator(act.by), this.at(act.of).requestId, { reason: 'capacity' });
        return;
      case 'reaffirm':
        await answers.reaffirm(coordinator(act.by), this.at(act.of).requestId);
        return;
      case 'revise': {
        const { message } = this.at(act.of);
        Object.assign(message, { revision: message.revision + 1, travelWindow: WINDOWS[act.window] });
        const revised = messageOf(ReturnRevised, { ...message });
        return this.asSystem((tx) => service.app.get(IntakeFactsService).ask(tx, [revised]));
      }
      case 'approve':
        return this.approve(this.at(act.of).message);
      case 'refuse':
      case 'end':
        return this.follow(this.at(act.of).message, act.act === 'refuse' ? 'refused' : 'withdrawn');
      case 'count': {
        const code = SERVICES[act.service]!;
        const { partnerId, services } = this.partners[act.by]!;
        const night = `2027-04-${String(act.night + 1).padStart(2, '0')}`;
        const days = act.night % 3 > 0 ? { from: night, to: night } : {};
        await service.app.get(CapacityService).setFree(coordinator(act.by), partnerId, services[code]!, { free: act.free, ...days });
        return;
      }
      case 'wait':
        service.clock.advance({ days: act.days });
        return service.due();
      default:
        return act satisfies never;
    }
  }

  /** Simulates an approval by intake, which needs a known confirmation for every required service and a successful live freshness check. */
  private async approve({ caseRef, revision, authority }: ReturnSubmitted): Promise<void> {
    const active = await service.rows<{ id: string }>(
      `SELECT confirmation_id AS id FROM confirmation WHERE case_ref = $1 AND state = 'standing'`,
      [caseRef],
    );
    const confirmationIds = active.map(({ id }) => id);
    const question = messageOf(SupportStandingQuestion, { heardConditions: [], departing: false, caseRef, revision, confirmationIds });
    if (!(await service.app.get(FreshnessCheckService).answer(question)).stands) return;
    await service.db.query(
      'INSERT INTO relied_on VALUES ($1, $2, $3) ON CONFLICT (case_ref) DO UPDATE SET revision = $2, confirmations = $3',
      [caseRef, revision, confirmationIds],
    );
    await this.follow({ caseRef, revision, authority }, 'approved');
    this.approved += 1;
  }

  private follow(
    { caseRef, revision, authority }: Pick<ReturnSubmitted, 'caseRef' | 'revision' | 'authority'>,
    phase: 'approved' | 'refused' | 'withdrawn',
  ): Promise<void> {
    const version = (this.versions.get(caseRef) ?? 0) + 1;
    this.versions.set(caseRef, version);
    const events = service.app.get(ReturnEventService);
    const updates = [{ caseRef, revision, version, authority }];
    return this.asSystem((tx) => (phase === 'approved' ? events.followApproval(tx, updates, phase) : events.follow(tx, updates, phase)));
  }

  private asSystem(work: (tx: Tx) => Promise<void>): Promise<void> {
    return service.app.get(Transactions).run(SYSTEM, work);
  }

  private at(index: number): { message: ReturnSubmitted; requestId: string } {
    return this.cases[index]!;
  }
}

const coordinator = (by: number): Caller => ({
  issuer: 'test',
  userId: `coordinator-${String(by)}`,
  name: 'Coordinator',
  organisation: PARTNERS[by]!,
  roles: ['partner-coordinator'],
});
