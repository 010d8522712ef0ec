import type { RulebookContent } from './rulebook-content.js';

/** A violated invariant of a table, with the rulebook file that holds the table. */
export interface InvariantViolation {
  readonly rule: 'levels' | 'destination';
  /** The position in that table. */
  readonly path: readonly (string | number)[];
  readonly reason: string;
}
type Found = Omit<InvariantViolation, 'rule'>;

const INDIVIDUAL = ['low', 'moderate', 'high', 'extreme'] as const;
const DESTINATION = ['low', 'moderate', 'high', 'extreme', 'unknown'] as const;
const OVERALL = ['standard', 'elevated', 'high', 'critical'];
/** Returns a level's position on a scale that is ordered mildest first. */
const rank = (scale: readonly string[], level: string): number => scale.indexOf(level);

/** Checks that no worse input gives a milder level, and that an unknown destination is no better than any known one. */
function overallProblems({ levels }: RulebookContent): Found[] {
  const at = (individual: (typeof INDIVIDUAL)[number], destination: (typeof DESTINATION)[number]): number =>
    rank(OVERALL, levels.overall[individual][destination]);
  return INDIVIDUAL.flatMap((individual, row) =>
    DESTINATION.flatMap((destination, column) => {
      const above = INDIVIDUAL[row - 1];
      const before = DESTINATION[column - 1];
      const milder =
        above !== undefined && at(individual, destination) < at(above, destination)
          ? above
          : before !== undefined && at(individual, destination) < at(individual, before)
            ? `destination ${before}`
            : null;
      return milder === null
        ? []
        : [
            {
              path: ['overall', individual, destination],
              reason: `overall ${individual} × ${destination} is milder than with ${milder}: a worse input never lowers a level`,
            },
          ];
    }),
  );
}

type Row = { readonly level: string } & ({ readonly anyOf: readonly unknown[] } | { readonly otherwise: true });

/** Checks that a first-match table ends with exactly one `otherwise` row, and lists each level once, worst first. */
function firstMatchProblems(name: string, table: readonly Row[], scale: readonly string[]): Found[] {
  const ends = table.map((row) => 'otherwise' in row);
  const problems = ends.indexOf(true) === table.length - 1 ? [] : [`${name} ends with one row that says otherwise`];
  const ranks = table.map(({ level }) => rank(scale, level));
  if (ranks.some((at, index) => index > 0 && at >= (ranks[index - 1] ?? 0)))
    problems.push(`${name} names the worst level first, and each once`);
  return problems.map((reason) => ({ path: [name], reason }));
}

/** Checks that an indicator's cut-offs follow its direction, so that a worse value never has a milder level. */
function boundProblems({ destination }: RulebookContent): Found[] {
  return destination.dimensions.flatMap(({ indicators }, dimension) =>
    indicators.flatMap(({ code, cutoffs, below, direction }, indicator) => {
      const bounds = Object.entries(cutoffs ?? {}).sort(([a], [b]) => rank(DESTINATION, a) - rank(DESTINATION, b));
      const sign = direction === 'higher-is-worse' ? 1 : -1;
      const isOrdered = bounds.every(([, bound], index) => index === 0 || sign * (bound - (bounds[index - 1]?.[1] ?? 0)) > 0);
      const last = bounds.at(-1)?.[0];
      const isBelowWorse = below === undefined || last === undefined || rank(DESTINATION, below) > rank(DESTINATION, last);
      const path = ['dimensions', dimension, 'indicators', indicator, 'cutoffs'];
      return isOrdered && isBelowWorse ? [] : [{ path, reason: `${code}: its bounds do not follow its direction (${direction})` }];
    }),
  );
}

/** Lists where a rulebook's tables violate the invariants in docs/concepts/decisions.md. */
export function invariantViolations(content: RulebookContent): InvariantViolation[] {
  const { levels, destination } = content;
  return [
    ...[...overallProblems(content), ...firstMatchProblems('individual', levels.individual, INDIVIDUAL)].map(
      (found): InvariantViolation => ({
        rule: 'levels',
        ...found,
      }),
    ),
    ...[
      ...firstMatchProblems('level', destination.level, ['low', 'moderate', 'high', 'unknown', 'extreme']),
      ...boundProblems(content),
    ].map((found): InvariantViolation => ({ rule: 'destination', ...found })),
  ];
}
