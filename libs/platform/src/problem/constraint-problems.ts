import { Problem } from './problem.js';

export interface ConstraintProblem {
  readonly slug: string;
  readonly status: number;
  readonly detail: string;
}

const problems = new Map<string, ConstraintProblem>();

/** Maps named database constraints to problems for the caller. Each service registers its constraints when it loads. */
export function registerConstraintProblems(table: Readonly<Record<string, ConstraintProblem>>): void {
  for (const [constraint, problem] of Object.entries(table)) problems.set(constraint, problem);
}

export function constraintProblem(constraint: string | undefined): Problem | undefined {
  const known = constraint === undefined ? undefined : problems.get(constraint);
  return known === undefined ? undefined : new Problem(known.slug, known.status, known.detail);
}
