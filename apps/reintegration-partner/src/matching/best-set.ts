/** A candidate for the set: what it covers as a bit mask, its rank (0 is best) and when it last took a case. */
export interface Choice {
  readonly covers: number;
  readonly rank: number;
  /** An empty string means that the partner never took a case, which counts as the longest idle time. */
  readonly lastTakenAt: string;
}

/** Drops each choice that covers only a subset of what a better ranked choice covers, because it cannot be in a best set. */
function withoutDominated(choices: readonly Choice[]): Choice[] {
  const kept: Choice[] = [];
  for (const choice of [...choices].sort((a, b) => a.rank - b.rank)) {
    if (choice.covers !== 0 && !kept.some((better) => (choice.covers & ~better.covers) === 0)) kept.push(choice);
  }
  return kept;
}

function bitCount(bits: number): number {
  let count = 0;
  for (let rest = bits; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

const sumOfRanks = (set: readonly Choice[]): number => set.reduce((sum, choice) => sum + choice.rank, 0);
const latestFirst = (set: readonly Choice[]): string[] => set.map((choice) => choice.lastTakenAt).sort((a, b) => (a < b ? 1 : -1));
const bestFirst = (set: readonly Choice[]): number[] => set.map((choice) => choice.rank).sort((a, b) => a - b);

function compareLists<T extends string | number>(a: readonly T[], b: readonly T[]): number {
  for (const [index, value] of a.entries()) {
    const other = b[index];
    if (other !== undefined && value !== other) return value < other ? -1 : 1;
  }
  return 0;
}

/**
 * Compares sets of the same size. The lower sum of ranks wins, then the longer idle time, comparing the most recently used members first.
 * Remaining ties go to the set whose top member ranks better. Members of both sets never affect the result, so every subset of a best set
 * is itself optimal.
 */
export function compareSets(a: readonly Choice[], b: readonly Choice[]): number {
  return sumOfRanks(a) - sumOfRanks(b) || compareLists(latestFirst(a), latestFirst(b)) || compareLists(bestFirst(a), bestFirst(b));
}

/**
 * Returns the smallest set of choices that covers `wanted`, with ties decided by `compareSets`. The result is exact. It is empty if nothing
 * is wanted or no set covers it.
 */
export function bestSet(choices: readonly Choice[], wanted: number): readonly Choice[] {
  const able = withoutDominated(choices.map((choice) => ({ ...choice, covers: choice.covers & wanted })));
  const coverable = able.reduce((bits, choice) => bits | choice.covers, 0);
  if (wanted === 0 || coverable !== wanted) return [];
  const completions = new Completions(able, wanted);
  for (let size = 1; ; size += 1) {
    const found = completions.best(wanted, size);
    if (found !== null) return found.set;
  }
}

/** A set with its sum of ranks, which is compared first and usually decides. */
interface Completion {
  readonly sum: number;
  readonly set: readonly Choice[];
}

const NOTHING: Completion = { sum: 0, set: [] };

/** One wanted bit and the choices that cover it, both as a list (best ranked first) and as a bit set over all choices. */
interface Part {
  readonly bit: number;
  readonly able: readonly Choice[];
  readonly marks: Int32Array;
}

function partOf(bit: number, all: readonly Choice[]): Part {
  const marks = new Int32Array(Math.ceil(all.length / 32));
  for (const [index, { covers }] of all.entries()) {
    if ((covers & bit) !== 0) marks[index >> 5] = (marks[index >> 5] ?? 0) | (1 << (index & 31));
  }
  return { bit, able: all.filter(({ covers }) => (covers & bit) !== 0), marks };
}

/** Finds the best way to cover the open bits with a given number of further choices, and memoises each result. */
class Completions {
  private readonly known: Map<number, Completion | null>[] = [];
  private readonly widest: number;
  /** The wanted bits, scarcest first. Branching on the scarcest keeps the search small. */
  private readonly parts: readonly Part[];

  constructor(
    private readonly all: readonly Choice[],
    wanted: number,
  ) {
    this.widest = all.reduce((most, choice) => Math.max(most, bitCount(choice.covers)), 0);
    const bits: number[] = [];
    for (let rest = wanted; rest !== 0; rest &= rest - 1) bits.push(rest & -rest);
    this.parts = bits.map((bit) => partOf(bit, all)).sort((a, b) => a.able.length - b.able.length);
  }

  best(open: number, left: number): Completion | null {
    if (open === 0) return NOTHING;
    if (left * this.widest < bitCount(open)) return null;
    if (left === 1) return this.single(open);
    const known = (this.known[left] ??= new Map<number, Completion | null>());
    let found = known.get(open);
    if (found === undefined) {
      found = this.search(open, left);
      known.set(open, found);
    }
    return found;
  }

  /**
   * Returns the best ranked choice that covers all open bits. Each step tests 32 choices, and most steps end at the second or third bit.
   */
  private single(open: number): Completion | null {
    const steps = Math.ceil(this.all.length / 32);
    for (let step = 0; step < steps; step += 1) {
      let able = -1;
      for (const { bit, marks } of this.parts) {
        if ((open & bit) !== 0) able &= marks[step] ?? 0;
        if (able === 0) break;
      }
      const choice = able === 0 ? undefined : this.all[step * 32 + 31 - Math.clz32(able & -able)];
      if (choice !== undefined) return { sum: choice.rank, set: [choice] };
    }
    return null;
  }

  private search(open: number, left: number): Completion | null {
    let best: Completion | null = null;
    const scarcest = this.parts.find(({ bit }) => (open & bit) !== 0);
    for (const choice of scarcest?.able ?? []) {
      if (best !== null && choice.rank > best.sum) break;
      const rest = open & ~choice.covers;
      if (best !== null && choice.rank + this.lowerBound(rest) > best.sum) continue;
      const completion = this.best(rest, left - 1);
      if (completion === null) continue;
      const sum = choice.rank + completion.sum;
      if (best !== null && sum > best.sum) continue;
      const set = [choice, ...completion.set];
      if (best === null || sum < best.sum || compareSets(set, best.set) < 0) best = { sum, set };
    }
    return best;
  }

  /** Returns a lower bound for the sum of ranks, since each open bit needs a choice that covers it. */
  private lowerBound(open: number): number {
    let least = 0;
    for (const { bit, able } of this.parts) if ((open & bit) !== 0) least = Math.max(least, able[0]?.rank ?? Infinity);
    return least;
  }
}
