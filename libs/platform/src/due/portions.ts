import { databaseErrorOf, isUnavailable } from '../problem/failure.js';
import { Problem } from '../problem/problem.js';

const [FIRST_REST_MS, LONGEST_REST_MS] = [1_000, 300_000];
/** Where more fail, it is not for anything of their own: no more are left out. */
const MOST_ASIDE = 1_000;
/** Too slow, too large, or in somebody's way: fewer at a time may pass. */
const TOO_MUCH = ['57014', '53200', '53400', '55P03', '40P01'];

/** Database or keys are away: no case is to blame. */
export const isOutage = (error: unknown): boolean =>
  error instanceof Problem
    ? error.slug === 'service-unavailable'
    : isUnavailable(error) && !TOO_MUCH.includes(databaseErrorOf(error)?.code ?? '');

/** What a statement takes of what is due: so many rows at most, and none of these cases. */
export interface Portion {
  readonly limit: number;
  readonly except: readonly string[];
}

/**
 * How one task takes what is due. A case that fails is first in line each time, and would keep every deadline behind it from being met:
 * a portion that failed is halved until that case is alone, and it is set aside. It stays due; a process that starts finds it anew.
 */
export class Portions {
  /** When everybody else had last had their turn. A rest ends only then: a few that fail slowly would take turns for ever. */
  private caughtUpAt = -Infinity;
  private most = Infinity;
  private asked = Infinity;
  private taken: readonly string[] = [];
  private readonly aside = new Map<string, { readonly until: number; readonly restMs: number }>();

  constructor(
    private readonly onFailure: (subject: string, error: unknown) => void = () => undefined,
    private readonly elapsedMs = () => performance.now(),
  ) {}

  /** What is set aside now. */
  get except(): string[] {
    return [...this.aside].filter(([, { until }]) => this.caughtUpAt < until).map(([subject]) => subject);
  }

  /** Whether the portion in hand has as many rows as were asked for. */
  get mayBeMore(): boolean {
    return this.taken.length === this.asked;
  }

  /** Up to `largest` rows by `query`; fewer after a failure. */
  async take<Row extends { readonly caseRef: string }>(largest: number, query: (portion: Portion) => Promise<Row[]>): Promise<Row[]> {
    const limit = Math.min(largest, this.most);
    const rows = await query({ limit, except: this.except });
    this.asked = limit;
    this.taken = rows.map(({ caseRef }) => caseRef);
    return rows;
  }

  /** Leaves a case out, for longer each time. Throws `error` in an outage, where that would not help. */
  setAside(subject: string, error: unknown): void {
    if (isOutage(error)) throw error;
    this.onFailure(subject, error);
    for (const [each, { until }] of this.aside) if (until + LONGEST_REST_MS < this.caughtUpAt) this.aside.delete(each);
    const before = this.aside.get(subject);
    if (before === undefined && this.aside.size >= MOST_ASIDE) return;
    const restMs = before === undefined ? FIRST_REST_MS : Math.min(4 * before.restMs, LONGEST_REST_MS);
    this.aside.set(subject, { until: this.elapsedMs() + restMs, restMs });
  }

  /** Does one portion and says how much it was; 1 where it failed and the next may pass. */
  async next(run: (portions: Portions) => Promise<number>): Promise<number> {
    this.taken = [];
    try {
      const done = await run(this);
      this.most *= 2;
      if (!this.mayBeMore) this.caughtUpAt = this.elapsedMs();
      return done;
    } catch (error) {
      const [first] = this.taken;
      if (first === undefined || isOutage(error)) throw error;
      this.most = Math.ceil(this.taken.length / 2);
      if (this.taken.length > 1) return 1;
      this.setAside(first, error);
      return this.aside.has(first) ? 1 : 0;
    }
  }
}
