import { LATER_SAFEGUARDS, SAFEGUARD_CODES, SAFEGUARD_EFFECTS, SAFEGUARDS } from '@safeguard/contracts';
import type { Residual, ReviewedSafeguard, SafeguardCode, SafeguardEffect, OpenSafeguardStatus } from '@safeguard/contracts';

export interface OpenEntry {
  readonly code: string;
  readonly effect: SafeguardEffect;
  readonly standing: OpenSafeguardStatus;
  /** Identifies the adverse regional assessments. A waiver that was signed against other assessments, or none, does not count. */
  readonly notedAgainst?: string;
}

export interface ResidualEntry {
  readonly code: string;
  readonly effect: SafeguardEffect;
  readonly residual: Residual;
}

/**
 * A compact form of a review that lists each safeguard once. It needs one row per review, and stores only a safeguard's code where that is
 * enough.
 */
export interface ReviewedSafeguards {
  /**
   * Safeguards that do not apply. If code infers a fact from this list, add the safeguard to country-risk's `READ_AS_FACT`, so that no
   * overlay makes the safeguard apply in more cases.
   */
  readonly na: readonly string[];
  readonly met: readonly string[];
  readonly open: readonly OpenEntry[];
  readonly residual: readonly ResidualEntry[];
}

/**
 * Converts a review to its stored form. An open safeguard without a status counts as adverse, and a residual safeguard without a condition
 * counts as open.
 */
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

/** Returns whether every core safeguard is listed, and none twice. A missing safeguard must not count as satisfied. */
export function isComplete({ na, met, open, residual }: ReviewedSafeguards): boolean {
  const codes = [...na, ...met, ...open.map(({ code }) => code), ...residual.map(({ code }) => code)];
  const listed = new Set(codes);
  return listed.size === codes.length && SAFEGUARD_CODES.every((code) => listed.has(code) || LATER_SAFEGUARDS.includes(code));
}

const RANK: Readonly<Record<SafeguardEffect, number>> = { advisory: 0, 'senior-review': 1, blocks: 2, 'absolute-bar': 3 };

/**
 * Returns the stronger of the effect in the core catalogue and the effect in the review. Overlays may strengthen an effect, but a message
 * can never weaken it.
 */
export function effectiveEffect(code: string, effect: SafeguardEffect): SafeguardEffect {
  const core: SafeguardEffect = isCore(code) ? SAFEGUARDS[code].effect : 'advisory';
  const stated = SAFEGUARD_EFFECTS.includes(effect) ? effect : 'absolute-bar';
  return RANK[core] > RANK[stated] ? core : stated;
}

export function isCore(code: string): code is SafeguardCode {
  return Object.hasOwn(SAFEGUARDS, code);
}

/** Returns whether the safeguard can be waived (rule L1, docs/concepts/decisions.md#waivers). */
export function isWaivable(code: string): boolean {
  return isCore(code) && SAFEGUARDS[code].lift === 'L1';
}
