import { LATER_SAFEGUARDS, SAFEGUARD_CODES, SAFEGUARD_EFFECTS, SAFEGUARDS } from '@safeguard/contracts';
import type { Residual, ReviewedSafeguard, SafeguardCode, SafeguardEffect, Standing } from '@safeguard/contracts';

export interface OpenEntry {
  readonly code: string;
  readonly effect: SafeguardEffect;
  readonly standing: Standing;
  /** Stands for the region notes against it: a lift that was signed with others before it, or none, does not count. */
  readonly notedAgainst?: string;
}

export interface ResidualEntry {
  readonly code: string;
  readonly effect: SafeguardEffect;
  readonly residual: Residual;
}

/** Every safeguard of a review once, compact: one row a review instead of forty-six, and short codes where the code says all. */
export interface ReviewedSafeguards {
  /** Whoever reads a fact from this names the safeguard in country-risk's `READ_AS_FACT`, so that no overlay makes it apply to more. */
  readonly na: readonly string[];
  readonly met: readonly string[];
  readonly open: readonly OpenEntry[];
  readonly residual: readonly ResidualEntry[];
}

/** How a review is stored. An open safeguard without a standing counts as adverse, a residual without a condition as open. */
export function compactSafeguards(reviewed: readonly ReviewedSafeguard[]): ReviewedSafeguards {
  const na: string[] = [];
  const met: string[] = [];
  const open: OpenEntry[] = [];
  const residual: ResidualEntry[] = [];
  for (const safeguard of reviewed) {
    const { code, effect, status, standing, notedAgainst } = safeguard;
    switch (status) {
      case 'not-applicable':
        na.push(code);
        break;
      case 'satisfied':
        met.push(code);
        break;
      case 'open':
        open.push({ code, effect, standing: standing ?? 'adverse', ...(notedAgainst == null ? {} : { notedAgainst }) });
        break;
      case 'residual':
        if (safeguard.residual === undefined) open.push({ code, effect, standing: 'adverse' });
        else residual.push({ code, effect, residual: safeguard.residual });
        break;
      default:
        status satisfies never;
    }
  }
  return { na, met, open, residual };
}

/** Whether each safeguard of the core that every rulebook has is listed, and nothing twice: an absent row is no good news. */
export function isComplete({ na, met, open, residual }: ReviewedSafeguards): boolean {
  const codes = [...na, ...met, ...open.map(({ code }) => code), ...residual.map(({ code }) => code)];
  const listed = new Set(codes);
  return listed.size === codes.length && SAFEGUARD_CODES.every((code) => listed.has(code) || LATER_SAFEGUARDS.includes(code));
}

const RANK: Readonly<Record<SafeguardEffect, number>> = { advisory: 0, 'senior-review': 1, blocks: 2, 'absolute-bar': 3 };

/** The stronger of what the core catalogue says and what the review says: overlays strengthen, and a message never weakens. */
export function effectiveEffect(code: string, effect: SafeguardEffect): SafeguardEffect {
  const core: SafeguardEffect = isCore(code) ? SAFEGUARDS[code].effect : 'advisory';
  const stated = SAFEGUARD_EFFECTS.includes(effect) ? effect : 'absolute-bar';
  return RANK[core] > RANK[stated] ? core : stated;
}

export function isCore(code: string): code is SafeguardCode {
  return Object.hasOwn(SAFEGUARDS, code);
}

/** L1 of docs/concepts/decisions.md#waivers; all others have no lift. */
export function isLiftable(code: string): boolean {
  return isCore(code) && SAFEGUARDS[code].lift === 'L1';
}
