import type { OpenSafeguard } from '../../case/clearance/open-safeguards.js';

/** One blocking condition of an approval or departure, as listed in a problem response. */
export interface ListedObstacle {
  readonly code: string;
  readonly guard: string;
  readonly effect?: string;
  readonly standing?: string;
  readonly awaits?: readonly string[];
  readonly service?: string;
  readonly reasons?: readonly string[];
}

/** Flattens blocking conditions into one entry per code, so that each safeguard under a guard is listed separately. */
export function listedObstacles(
  obstacles: readonly { readonly guard: string; readonly about: readonly string[] }[],
  open: readonly OpenSafeguard[],
): ListedObstacle[] {
  return obstacles.flatMap(({ guard, about }): ListedObstacle[] => {
    if (about.length === 0) return [{ code: guard, guard }];
    return about.map((code) => {
      const safeguard = open.find((each) => each.code === code);
      if (safeguard === undefined) return { code, guard };
      const { effect, standing, awaits } = safeguard;
      return { code, guard, effect, standing, ...(awaits.length === 0 ? {} : { awaits }) };
    });
  });
}

/** Blocking conditions that concern the signer, not the case. Another user must sign. */
const SIGNER_CONFLICTS = [
  'same-person',
  'assessor-decides',
  'note-author-decides',
  'resolver-decides',
  'freer-decides',
  'other-side',
] as const;

export interface SignerRefusal {
  readonly slug: 'not-entitled' | 'separation-of-duties';
  readonly refusals: readonly string[];
}

/** Returns why this user cannot sign, or null if only the case itself is blocked. */
export function signerRefusal(obstacles: readonly { readonly guard: string; readonly about: readonly string[] }[]): SignerRefusal | null {
  const about = obstacles.filter(({ guard }) => guard === 'G-01').flatMap((obstacle) => obstacle.about);
  if (about.includes('role-not-entitled')) return { slug: 'not-entitled', refusals: ['role-not-entitled'] };
  const refusals = about.filter((each) => (SIGNER_CONFLICTS as readonly string[]).includes(each));
  return refusals.length === 0 ? null : { slug: 'separation-of-duties', refusals };
}
