import { setImmediate as turn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { ApprovalCountAnswer, ApprovalCountQuestion, dayOf, messageOf, MOST_CASES_COUNTED, NIL_UUID } from '@safeguard/contracts';
import { NoAnswer, RabbitMqClient } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, roundedUp } from '@safeguard/platform';
import { ProfileChangeService } from '../country/profile-change.service.js';
import type { ProfileSnapshot } from '../country/profile.js';
import { JudgementService } from '../review/judgement.service.js';
import { judge } from '../review/made-review.js';
import type { Judgement, Verdict } from '../review/made-review.js';
import type { Outdated } from '../review/outdated.js';
import { sortOutdated } from '../review/renewal.js';
import type { Judged } from '../review/renewal.js';
import { RenewalService } from '../review/renewal.service.js';
import type { ReviewCase } from '../review/review-case.js';
import { VerdictStore } from '../review/verdict.store.js';
import { NO_IMPACT } from './change-impact.js';
import type { ChangeImpact } from './change-impact.js';
import { countriesOnRoutes, returnsOnRoutes } from './change-impact.queries.js';

const PAGE = 1_000;
/** Reviews between two turns of the event loop, so that other requests are answered meanwhile. */
const REVIEWS_A_TURN = 25;
const INTAKE_TIMEOUT_MS = 2_000;

/** Returns that come out alike; `key` is null for a return that must be reviewed by itself. */
interface Group {
  readonly key: string | null;
  readonly cases: readonly Judged[];
}

/** The counts of every preview: returns whose result would change, and approvals that this would suspend. */
@Injectable()
export class ChangeImpactService {
  constructor(
    private readonly transactions: Transactions,
    private readonly changes: ProfileChangeService,
    private readonly judgements: JudgementService,
    private readonly renewals: RenewalService,
    private readonly verdicts: VerdictStore,
    private readonly client: RabbitMqClient,
    private readonly clock: Clock,
  ) {}

  /**
   * Runs the real write of a profile change, rolls it back, and reviews the open returns against the profiles it produced.
   * @param write is told which of the countries matter to an open return, and may skip the others
   */
  async of(countries: readonly string[], write: (tx: Tx, relevant: ReadonlySet<string>) => Promise<void>): Promise<ChangeImpact> {
    const relevant = await this.transactions.run(SYSTEM, (tx) => countriesOnRoutes(tx, countries));
    if (relevant.length === 0) return NO_IMPACT;
    const profiles = await this.changes.rehearse(relevant, (tx) => write(tx, new Set(relevant)));
    const changed: string[] = [];
    for (let last: string | undefined = profiles.size === 0 ? undefined : NIL_UUID; last !== undefined;) {
      const after: string = last;
      const page = await this.transactions.run(SYSTEM, (tx) => returnsOnRoutes(tx, [...profiles.keys()], after, PAGE));
      changed.push(...(await this.changedAmong(page, profiles)));
      last = page.at(PAGE - 1)?.caseRef;
    }
    return this.ofChanged(changed);
  }

  /** The counts for returns whose outcome digest would change. */
  async ofChanged(caseRefs: readonly string[]): Promise<ChangeImpact> {
    const changedReturns = roundedUp(caseRefs.length);
    let approved = 0;
    try {
      for (let from = 0; from < caseRefs.length; from += MOST_CASES_COUNTED) {
        const question = messageOf(ApprovalCountQuestion, { caseRefs: caseRefs.slice(from, from + MOST_CASES_COUNTED) });
        approved += (await this.client.ask(question, ApprovalCountAnswer, { timeoutMs: INTAKE_TIMEOUT_MS })).approved;
      }
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      return { changedReturns, suspendedApprovals: null };
    }
    return { changedReturns, suspendedApprovals: roundedUp(approved) };
  }

  /** Groups the returns as a real re-review does, so that each group is reviewed once. */
  private async changedAmong(returns: readonly Outdated[], profiles: ReadonlyMap<string, ProfileSnapshot>): Promise<string[]> {
    const today = dayOf(this.clock.now());
    const judgements = await this.transactions.run(SYSTEM, (tx) => this.judgements.of(tx, returns, profiles));
    const { shared, alone } = sortOutdated(returns, (one) => judgements.at(one, today));
    const groups = [...shared, ...alone.map((one): Group => ({ key: null, cases: [one] }))].map((group) => ({
      ...group,
      known: group.key === null ? undefined : this.verdicts.outcomeOf(group.key),
    }));
    const samples = groups.flatMap(({ known, cases: [first] }) => (known === undefined && first !== undefined ? [first.one] : []));
    const inputs = await this.transactions.run(SYSTEM, (tx) => this.renewals.inputsOf(tx, samples));
    const changed: string[] = [];
    for (const [index, { key, known, cases }] of groups.entries()) {
      const [first] = cases;
      const verdict = known === undefined && first !== undefined ? verdictOf(inputs.get(first.one.caseRef), first.judgement) : undefined;
      if (key !== null && verdict !== undefined) this.verdicts.rememberOutcome(key, verdict);
      const outcome = known ?? verdict?.outcomeDigest;
      changed.push(...cases.flatMap(({ one }) => (one.outcomeDigest === outcome ? [] : [one.caseRef])));
      if (index % REVIEWS_A_TURN === REVIEWS_A_TURN - 1) await turn();
    }
    return changed;
  }
}

/** An unreadable case must not block the preview of a crisis. It has no verdict, and so counts as changed. */
function verdictOf(input: string | undefined, judgement: Judgement): Verdict | undefined {
  try {
    return input === undefined ? undefined : judge(JSON.parse(input) as ReviewCase, judgement);
  } catch {
    return undefined;
  }
}
