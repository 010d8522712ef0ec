import type { OpenSafeguard } from '../../case/clearance/open-safeguards.js';

/** One thing that stands between the person and an approval or departure, for the reader of a problem: code, its guard, whose turn it is. */
export interface ListedObstacle {
  readonly code: string;
  readonly guard: string;
  readonly effect?: string;
  readonly standing?: string;
  readonly awaits?: readonly string[];
  readonly service?: string;
  readonly reasons?: readonly string[];
}

/** Obstacles one by one: a guard that is about several safeguards gives each of them its own line. */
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

/** Obstacles that lie in who signs, not in the case: another person has to. */
const OF_THE_PERSON = [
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

/** Why this person cannot sign, whatever the case looks like; null when it is only the case. */
export function signerRefusal(obstacles: readonly { readonly guard: string; readonly about: readonly string[] }[]): SignerRefusal | null {
  const about = obstacles.filter(({ guard }) => guard === 'G-01').flatMap((obstacle) => obstacle.about);
  if (about.includes('role-not-entitled')) return { slug: 'not-entitled', refusals: ['role-not-entitled'] };
  const refusals = about.filter((each) => (OF_THE_PERSON as readonly string[]).includes(each));
  return refusals.length === 0 ? null : { slug: 'separation-of-duties', refusals };
}
