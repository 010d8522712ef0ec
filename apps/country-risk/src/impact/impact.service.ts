import { Injectable } from '@nestjs/common';
import { dayOf, NIL_UUID } from '@safeguard/contracts';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, Problem, roundedUp } from '@safeguard/platform';
import { mostAlternatives, RuleError } from '@safeguard/rules';
import { LRUCache } from 'lru-cache';
import { ProfileService } from '../country/profile.service.js';
import { reachedPast, UNKNOWN_DESTINATION } from '../country/profile.js';
import type { ProfileSnapshot } from '../country/profile.js';
import { signatureOf, verdictKey } from '../review/case-signature.js';
import { evaluateReview } from '../review/evaluate-review.js';
import { outcomeDigest } from '../review/outcome-digest.js';
import type { ReviewCase } from '../review/review-case.js';
import { compileRulebook } from '../rulebook/compile-rulebook.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { RulebookContent } from '../rulebook/rulebook-content.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { changeRule, strayPart } from './change-rule.js';
import type { RuleChange } from './change-rule.js';
import { compareOutcomes, isSame } from './compare-outcomes.js';
import type { OutcomeDifference } from './compare-outcomes.js';
import type { Impact, ImpactPortion } from './impact.js';
import { caseOfReview, openReturnsAfter, readOnly } from './impact.queries.js';
import type { OpenReturn } from './impact.queries.js';

/** Cases of one transaction, and differences remembered of cases that read alike. */
const PAGE = 1_000;
const MOST_KEPT = 10_000;
/** Ways in which services may meet a rule that is tried: they are compared in pairs, for every case, while nobody else is answered. */
const MOST_ALTERNATIVES = 16;

/** Says what a rulebook would do, before it is put in force. Returns are read in transactions that cannot write. */
@Injectable()
export class ImpactService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly clock: Clock,
  ) {}

  /** Compares the rulebook in force with another, both by today's profiles. @param page which affected returns are named */
  async of(candidate: Rulebook, page: { readonly after: string | null; readonly limit: number }): Promise<Impact> {
    const today = dayOf(this.clock.now());
    const inForce = await this.reading((tx) => this.rulebooks.inForce(tx));
    const compared = new Comparison(inForce, candidate, today, this.profiles);
    const counts = new Counts(page);
    for (let last: string | null = NIL_UUID; last !== null;) last = (await this.count(compared, counts, last, PAGE))?.caseRef ?? null;
    return {
      inForce: inForce.digest,
      candidate: candidate.digest,
      judged: compared.judged,
      changedResults: counts.changedCases.length,
      ...counts.total(),
    };
  }

  /**
   * What one changed rule of the core does to a portion of the open returns. Its end is named by a review, which an analyst can neither
   * read nor guess: two portions that began at places of her choice would differ by one case, and tell any fact of it.
   */
  async ofChange(
    caller: AccessContext,
    change: RuleChange,
    after: string | null,
    size = PAGE,
  ): Promise<ImpactPortion & { changedCases: string[] }> {
    const inForce = await this.reading((tx) => this.rulebooks.inForce(tx));
    const content = changeRule(inForce.content, change);
    if (content === undefined) throw new Problem('not-found', 404, 'The core rulebook has no such rule.');
    const stray = strayPart(change);
    if (stray !== undefined)
      throw new FieldProblems([{ pointer: `#/${stray}`, rule: 'rulebook', detail: `is not part of ${change.code}` }]);
    const candidate = compiled(content);
    if (candidate.safeguards.some(({ code, met }) => code === change.code && mostAlternatives(met) > MOST_ALTERNATIVES)) {
      const detail = `names more than ${String(MOST_ALTERNATIVES)} combinations of services; svcAny says "one of these" as one`;
      throw new FieldProblems([{ pointer: '#/met', rule: 'rulebook', detail }]);
    }
    const compared = new Comparison(inForce, candidate, dayOf(this.clock.now()), this.profiles);
    const counts = new Counts({ after: null, limit: 0 });
    const last = after === null ? NIL_UUID : await this.reading((tx) => caseOfReview(tx, after));
    if (last === undefined) throw new Problem('bad-cursor', 400, 'The cursor is not valid. Start again without a cursor.');
    // A rule is a question about the facts of open returns: who asked which is on record before it is answered.
    const { code, ...said } = change;
    const entry = { action: 'rulebook.impact', caller, subject: code, detail: { ...said, rulebookDigest: inForce.digest } };
    await this.transactions.run(caller, (tx) => recordAudit(tx, entry, this.clock.now()));
    const next = (await this.count(compared, counts, last, size))?.reviewId ?? null;
    return { ...inFives(counts.total()), next, changedCases: counts.changedCases };
  }

  /** Counts the page of returns after `last`; gives its end, or null when nothing follows. */
  private async count(compared: Comparison, counts: Counts, last: string, size: number): Promise<OpenReturn | null> {
    const returns = await this.reading(async (tx) => {
      const found = await openReturnsAfter(tx, last, size);
      await compared.load(tx, found);
      return found;
    });
    for (const one of returns) counts.add(one.caseRef, compared.of(one));
    return returns.length < size ? null : (returns.at(-1) ?? null);
  }

  private reading<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.transactions.run(SYSTEM, async (tx) => {
      await readOnly(tx);
      return work(tx);
    });
  }
}

/** A rule can be made to fit one person: that it touches "1" would tell a fact of hers. */
function inFives({ open, affected, safeguards, levels }: Omit<ImpactPortion, 'next'>): Omit<ImpactPortion, 'next'> {
  return {
    open: roundedUp(open),
    affected: roundedUp(affected),
    safeguards: safeguards.map(({ code, gained, lost, changed }) => ({
      code,
      gained: roundedUp(gained),
      lost: roundedUp(lost),
      changed: roundedUp(changed),
    })),
    levels: Object.fromEntries(Object.entries(levels).map(([turn, count]) => [turn, roundedUp(count)])),
  };
}

/** A rule that does not check is told by the field that holds it. */
function compiled(content: RulebookContent): Rulebook {
  try {
    return compileRulebook(content);
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    const part = error.place.rule.split(' ').at(-1) ?? '';
    const pointer = `#/${['applies', 'met', 'condition'].includes(part) ? part : 'code'}`;
    throw new FieldProblems([{ pointer, rule: 'rulebook', detail: error.reason }]);
  }
}

/** `changesResult`: the outcome digest differs, which also covers safeguards that turn from satisfied to not applicable. */
type Compared = OutcomeDifference & { readonly changesResult: boolean };

/** Judges cases by both rulebooks, once for all that read alike under both. */
class Comparison {
  judged = 0;
  private readonly known = new LRUCache<string, Compared>({ max: MOST_KEPT });
  private current: ReadonlyMap<string, ProfileSnapshot> = new Map<string, ProfileSnapshot>();

  constructor(
    private readonly inForce: Rulebook,
    private readonly candidate: Rulebook,
    private readonly today: string,
    private readonly profiles: ProfileService,
  ) {}

  async load(tx: Tx, returns: readonly OpenReturn[]): Promise<void> {
    const countries = [...new Set(returns.flatMap(({ country }) => (country === null ? [] : [country])))];
    this.current = countries.length === 0 ? new Map<string, ProfileSnapshot>() : await this.profiles.current(tx, countries);
  }

  of({ country, region, routeCrisis, input }: OpenReturn): Compared {
    const review = JSON.parse(input) as ReviewCase;
    const profile = this.current.get(country ?? '') ?? UNKNOWN_DESTINATION;
    const by = [this.inForce, this.candidate].map((rulebook) => {
      const destination = reachedPast(this.profiles.reading(profile, rulebook, this.today, region), routeCrisis);
      return { rulebook, destination, key: verdictKey(signatureOf(review, rulebook, this.today), destination, rulebook, this.today) };
    });
    const key = by.some((one) => one.key === null) ? null : by.map((one) => one.key).join(' ');
    const known = key === null ? undefined : this.known.get(key);
    if (known !== undefined) return known;
    this.judged += 1;
    const [before, after] = by.map(({ rulebook, destination }) => evaluateReview(review, destination, rulebook, this.today));
    if (before === undefined || after === undefined) throw new Error('a comparison has two sides');
    const difference = { ...compareOutcomes(before, after), changesResult: outcomeDigest(before) !== outcomeDigest(after) };
    if (key !== null) this.known.set(key, difference);
    return difference;
  }
}

class Counts {
  readonly changedCases: string[] = [];
  private open = 0;
  private affected = 0;
  private readonly safeguards = new Map<string, { code: string; gained: number; lost: number; changed: number }>();
  private readonly levels = new Map<string, number>();
  private readonly returns: ({ readonly caseRef: string } & OutcomeDifference)[] = [];
  private hasMore = false;

  constructor(private readonly page: { readonly after: string | null; readonly limit: number }) {}

  add(caseRef: string, { changesResult, ...difference }: Compared): void {
    this.open += 1;
    if (changesResult) this.changedCases.push(caseRef);
    if (!isSame(difference)) this.affected += 1;
    else if (!changesResult) return;
    for (const what of ['gained', 'lost', 'changed'] as const) {
      for (const code of difference[what]) {
        const counted = this.safeguards.get(code) ?? { code, gained: 0, lost: 0, changed: 0 };
        counted[what] += 1;
        this.safeguards.set(code, counted);
      }
    }
    if (difference.level !== null) {
      const turn = `${difference.level.from} → ${difference.level.to}`;
      this.levels.set(turn, (this.levels.get(turn) ?? 0) + 1);
    }
    if (this.page.after !== null && caseRef <= this.page.after) return;
    if (this.returns.length < this.page.limit) this.returns.push({ caseRef, ...difference });
    else this.hasMore = true;
  }

  total(): Pick<Impact, 'open' | 'affected' | 'safeguards' | 'levels' | 'returns' | 'next'> {
    const safeguards = [...this.safeguards.values()].sort((a, b) => (a.code < b.code ? -1 : 1));
    const { open, affected, returns } = this;
    const next = this.hasMore ? (returns.at(-1)?.caseRef ?? null) : null;
    return { open, affected, safeguards, levels: Object.fromEntries([...this.levels].sort()), returns, next };
  }
}
