import { Injectable } from '@nestjs/common';
import { dayOf, NIL_UUID } from '@safeguard/contracts';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, invalidField, Problem, roundedUp } from '@safeguard/platform';
import { maxAlternatives, RuleError } from '@safeguard/rules';
import { LRUCache } from 'lru-cache';
import { ProfileService } from '../country/profile.service.js';
import { readRoute, withRouteEvents, UNKNOWN_DESTINATION } from '../country/profile.js';
import type { ProfileSnapshot } from '../country/profile.js';
import { signatureOf, verdictKey } from '../review/case-signature.js';
import { evaluateReview } from '../review/evaluate-review.js';
import { outcomeDigest } from '../review/outcome-digest.js';
import { withState } from '../review/review-case.js';
import type { ReviewCase } from '../review/review-case.js';
import { compileRulebook } from '../rulebook/compile-rulebook.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { RulebookContent } from '../rulebook/rulebook-content.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { changeRule, inapplicablePart } from './change-rule.js';
import type { RuleChange } from './change-rule.js';
import { compareOutcomes, isSame } from './compare-outcomes.js';
import type { OutcomeDifference } from './compare-outcomes.js';
import type { Impact, ImpactBatch } from './impact.js';
import { caseOfReview, openReturnsAfter, readOnly } from './impact.queries.js';
import type { OpenReturn } from './impact.queries.js';

/** `PAGE_SIZE` is the number of cases read per transaction. `MAX_CACHED` limits the cache of differences for equivalent cases. */
const PAGE_SIZE = 1_000;
const MAX_CACHED = 10_000;
/**
 * Limits the number of service combinations that can satisfy a trial rule. The combinations are compared in pairs for every case, which
 * blocks other requests.
 */
const MAX_ALTERNATIVES = 16;

type States = ReadonlyMap<string, string>;

interface Listing {
  readonly after: string | null;
  readonly limit: number;
  /** The approved returns, if they are known. */
  readonly approved?: ReadonlySet<string> | undefined;
}

/** Previews the effect of a rulebook before it is activated. Returns are read in read-only transactions. */
@Injectable()
export class ImpactService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly clock: Clock,
  ) {}

  /**
   * Compares the rulebook in force with a candidate, using today's profiles for both.
   * @param page Selects which affected returns are listed.
   * @param states The State that each authority will have under the candidate.
   */
  async of(candidate: Rulebook, page: Listing, states?: States): Promise<Impact> {
    const today = dayOf(this.clock.now());
    const inForce = await this.inReadOnlyTransaction((tx) => this.rulebooks.inForce(tx));
    const compared = new Comparison(inForce, candidate, today, this.profiles, states);
    const counts = new Counts(page);
    for (let last: string | null = NIL_UUID; last !== null;) last = (await this.count(compared, counts, last, PAGE_SIZE))?.caseRef ?? null;
    return {
      inForce: inForce.digest,
      candidate: candidate.digest,
      judged: compared.judged,
      changedResults: counts.changedCases.length,
      ...(page.approved && { suspended: page.approved.intersection(new Set(counts.changedCases)).size }),
      ...counts.total(),
    };
  }

  /**
   * Previews the effect of one changed core rule on a batch of open returns. The cursor is a review id, which an analyst can neither read
   * nor guess. With freely chosen cursors, two batches could differ by one case and reveal any fact about that case.
   */
  async ofChange(
    caller: AccessContext,
    change: RuleChange,
    after: string | null,
    size = PAGE_SIZE,
  ): Promise<ImpactBatch & { changedCases: string[] }> {
    const inForce = await this.inReadOnlyTransaction((tx) => this.rulebooks.inForce(tx));
    const content = changeRule(inForce.content, change);
    if (content === undefined) throw new Problem('not-found', 404, 'The core rulebook has no such rule.');
    const stray = inapplicablePart(change);
    if (stray !== undefined) throw invalidField(`#/${stray}`, 'rulebook', `is not part of ${change.code}`);
    const candidate = compiled(content);
    if (candidate.safeguards.some(({ code, met }) => code === change.code && maxAlternatives(met) > MAX_ALTERNATIVES)) {
      const detail = `names more than ${String(MAX_ALTERNATIVES)} combinations of services; svcAny says "one of these" as one`;
      throw invalidField('#/met', 'rulebook', detail);
    }
    const compared = new Comparison(inForce, candidate, dayOf(this.clock.now()), this.profiles);
    const counts = new Counts({ after: null, limit: 0 });
    const last = after === null ? NIL_UUID : await this.inReadOnlyTransaction((tx) => caseOfReview(tx, after));
    if (last === undefined) throw new Problem('bad-cursor', 400, 'The cursor is not valid. Start again without a cursor.');
    // Writes the audit entry before responding, because a trial rule is a query on the facts of open returns.
    const { code, ...parts } = change;
    const entry = { action: 'rulebook.impact', caller, subject: code, detail: { ...parts, rulebookDigest: inForce.digest } };
    await this.transactions.run(caller, (tx) => recordAudit(tx, entry, this.clock.now()));
    const next = (await this.count(compared, counts, last, size))?.reviewId ?? null;
    return { ...roundCounts(counts.total()), next, changedCases: counts.changedCases };
  }

  /** Counts the page of returns after `last`. Returns the page's last return, or null if no more follow. */
  private async count(compared: Comparison, counts: Counts, last: string, size: number): Promise<OpenReturn | null> {
    const returns = await this.inReadOnlyTransaction(async (tx) => {
      const found = await openReturnsAfter(tx, last, size);
      await compared.load(tx, found);
      return found;
    });
    for (const one of returns) counts.add(one.caseRef, compared.of(one));
    return returns.length < size ? null : (returns.at(-1) ?? null);
  }

  private inReadOnlyTransaction<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.transactions.run(SYSTEM, async (tx) => {
      await readOnly(tx);
      return work(tx);
    });
  }
}

/** Rounds the counts up to fives. A rule can be tailored to one person, so an exact count could reveal their facts. */
function roundCounts({ open, affected, safeguards, levels }: Omit<ImpactBatch, 'next'>): Omit<ImpactBatch, 'next'> {
  return {
    open: roundedUp(open),
    affected: roundedUp(affected),
    safeguards: safeguards.map(({ code, gained, lost, changed }) => ({
      code,
      gained: roundedUp(gained),
      lost: roundedUp(lost),
      changed: roundedUp(changed),
    })),
    levels: Object.fromEntries(Object.entries(levels).map(([levelChange, count]) => [levelChange, roundedUp(count)])),
  };
}

/** Compiles a rulebook, and reports an invalid rule as a problem with the field that holds it. */
function compiled(content: RulebookContent): Rulebook {
  try {
    return compileRulebook(content);
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    const part = error.place.rule.split(' ').at(-1) ?? '';
    const pointer = `#/${['applies', 'met', 'condition'].includes(part) ? part : 'code'}`;
    throw invalidField(pointer, 'rulebook', error.reason);
  }
}

/** `changesResult`: the outcome digest differs, which also covers safeguards that turn from satisfied to not applicable. */
type Compared = OutcomeDifference & { readonly changesResult: boolean };

/** Evaluates cases under both rulebooks, once for each group of cases that are equivalent under both. */
class Comparison {
  judged = 0;
  private readonly known = new LRUCache<string, Compared>({ max: MAX_CACHED });
  private current: ReadonlyMap<string, ProfileSnapshot> = new Map<string, ProfileSnapshot>();

  constructor(
    private readonly inForce: Rulebook,
    private readonly candidate: Rulebook,
    private readonly today: string,
    private readonly profiles: ProfileService,
    private readonly states?: States,
  ) {}

  async load(tx: Tx, returns: readonly OpenReturn[]): Promise<void> {
    const countries = [...new Set(returns.flatMap(({ country, transit }) => (country === null ? transit : [country, ...transit])))];
    this.current = countries.length === 0 ? new Map<string, ProfileSnapshot>() : await this.profiles.current(tx, countries);
  }

  of({ country, region, transit, authority, input, state }: OpenReturn): Compared {
    const caseWith = (applied: string | null): ReviewCase => JSON.parse(withState(input, applied)) as ReviewCase;
    const current = caseWith(state);
    const newState = this.states?.get(authority);
    const sides = [
      { rulebook: this.inForce, review: current },
      { rulebook: this.candidate, review: newState === undefined ? current : caseWith(newState) },
    ];
    const profile = this.current.get(country ?? '') ?? UNKNOWN_DESTINATION;
    const passed = transit.flatMap((each) => this.current.get(each) ?? []);
    const by = sides.map(({ rulebook, review }) => {
      const route = readRoute(passed, rulebook.content.destination, this.today);
      const destination = withRouteEvents(this.profiles.reading(profile, rulebook, this.today, region), route);
      return {
        rulebook,
        review,
        destination,
        key: verdictKey(signatureOf(review, rulebook, this.today), destination, rulebook, this.today),
      };
    });
    const key = by.some((one) => one.key === null) ? null : by.map((one) => one.key).join(' ');
    const known = key === null ? undefined : this.known.get(key);
    if (known !== undefined) return known;
    this.judged += 1;
    const [before, after] = by.map(({ rulebook, review, destination }) => evaluateReview(review, destination, rulebook, this.today));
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
  private readonly returns: Impact['returns'][number][] = [];
  private hasMore = false;

  constructor(private readonly page: Listing) {}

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
      const levelChange = `${difference.level.from} → ${difference.level.to}`;
      this.levels.set(levelChange, (this.levels.get(levelChange) ?? 0) + 1);
    }
    if (this.page.after !== null && caseRef <= this.page.after) return;
    const mark = this.page.approved && { isApproved: this.page.approved.has(caseRef) };
    if (this.returns.length < this.page.limit) this.returns.push({ caseRef, ...difference, ...mark });
    else this.hasMore = true;
  }

  total(): Pick<Impact, 'open' | 'affected' | 'safeguards' | 'levels' | 'returns' | 'next'> {
    const safeguards = [...this.safeguards.values()].sort((a, b) => (a.code < b.code ? -1 : 1));
    const { open, affected, returns } = this;
    const next = this.hasMore ? (returns.at(-1)?.caseRef ?? null) : null;
    return { open, affected, safeguards, levels: Object.fromEntries([...this.levels].sort()), returns, next };
  }
}
