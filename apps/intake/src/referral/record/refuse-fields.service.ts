import type { FieldProblem } from '@safeguard/contracts';
import { FieldProblems } from '@safeguard/platform';

/** Throws `invalid-fields` (422) with all the problems at once, if there are any. */
export function refuseFields(...problems: readonly (readonly FieldProblem[])[]): void {
  if (problems.flat().length > 0) throw new FieldProblems(problems.flat());
}
