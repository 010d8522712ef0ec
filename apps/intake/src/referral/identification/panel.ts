import type { FieldProblem } from '@safeguard/contracts';
import { quorumOf } from '../mechanism/mechanism.js';
import type { Body } from '../mechanism/mechanism.js';
import { problemIf } from '../record/record-times.js';
import type { Position, Vote } from './identification-kinds.js';

export function votesOf(positions: readonly Position[]): Record<Vote, number> {
  const count = (wanted: Vote): number => positions.filter(({ vote }) => vote === wanted).length;
  return { for: count('for'), against: count('against'), abstain: count('abstain') };
}

/** A panel needs a quorum and decides by majority. Each dissent must give reasons. */
export function panelProblems(body: Body, positions: readonly Position[] | undefined, isFavourable: boolean): FieldProblem[] {
  const quorum = quorumOf(body);
  if (quorum === null)
    return problemIf(positions !== undefined, 'positions', 'no-panel', 'must be left out, because this body is not a panel');
  const { members = quorum } = body;
  if (positions === undefined || positions.length < quorum || positions.length > members)
    return problemIf(true, 'positions', 'quorum', `must list between ${String(quorum)} and ${String(members)} members`);
  const votes = votesOf(positions);
  const [majority, minority] = isFavourable ? (['for', 'against'] as const) : (['against', 'for'] as const);
  if (votes[majority] <= votes[minority])
    return problemIf(true, 'outcome', 'majority', `must follow the majority: ${String(votes.for)} for, ${String(votes.against)} against`);
  const names = positions.map(({ member }) => member.trim().toLowerCase());
  return positions.flatMap(({ vote, reasons }, index) => [
    ...problemIf(names.indexOf(names[index] ?? '') < index, `positions/${String(index)}/member`, 'array-unique', 'is listed twice'),
    ...problemIf(
      vote === minority && reasons === undefined,
      `positions/${String(index)}/reasons`,
      'dissent',
      'must give the reasons for the dissent',
    ),
  ]);
}
