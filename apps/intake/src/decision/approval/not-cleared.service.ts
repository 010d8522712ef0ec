import { Problem } from '@safeguard/platform';
import type { Clearance } from '../../case/clearance/clearance.js';
import { listedObstacles, signerRefusal } from './listed-obstacles.js';
import type { ListedObstacle } from './listed-obstacles.js';

/** Builds the 409 problem that lists every blocking condition with its code. */
export function notCleared(obstacles: readonly ListedObstacle[]): Problem {
  return new Problem('not-cleared', 409, 'The return is not cleared. Resolve the conditions listed in `obstacles`.', { obstacles });
}

type Obstacles = readonly { readonly guard: string; readonly about: readonly string[] }[];

/**
 * Lists the blocking conditions to show. Signer conditions are hidden until there is a review, because the review determines who may sign.
 */
export function visibleObstacles(obstacles: Obstacles, { open }: Pick<Clearance, 'open'>): ListedObstacle[] {
  const unreviewed = obstacles.some(({ guard, about }) => guard === 'G-02' && about.length === 0);
  return listedObstacles(unreviewed ? obstacles.filter(({ guard }) => guard !== 'G-01') : obstacles, open);
}

/** Throws 409 with every blocking condition if the case is not cleared, or 403 if only the signer is wrong. */
export function requireNoObstacles(obstacles: Obstacles, cleared: Pick<Clearance, 'open'>): void {
  const caseObstacles = obstacles.filter(({ guard }) => guard !== 'G-01');
  const person = signerRefusal(obstacles);
  if (person !== null && caseObstacles.length === 0) {
    const detail =
      person.slug === 'not-entitled'
        ? 'This case requires a senior officer’s signature.'
        : 'Separation of duties requires another officer to sign.';
    throw new Problem(person.slug, 403, detail, { refusals: person.refusals });
  }
  if (obstacles.length > 0) throw notCleared(visibleObstacles(obstacles, cleared));
}
