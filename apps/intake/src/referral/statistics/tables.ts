import { isSmall, partsOf } from '@safeguard/platform';

/**
 * How a table is published.
 * `parts`: each person is in one row, and there is a total. `named-parts`: the same, but rare rows are merged into `other`,
 * because naming a country or an authority says something by itself. `counts`: a person may be in several rows, so there is no total.
 * `median` and `sum`: of values, shown from five persons upward.
 */
type Kind = 'parts' | 'named-parts' | 'counts' | 'median' | 'sum';

/** docs/guides/rapporteur.md. M-19 and M-20 are quarterly and the others yearly: a yearly total could reveal a suppressed quarter. */
const TABLES = {
  referrals: ['M-19', 'parts'],
  notifications: ['M-19', 'parts'],
  decisions: ['M-20', 'counts'],
  'decision-days': ['M-20', 'median'],
  backlog: ['M-20', 'parts'],
  challenges: ['M-20', 'counts'],
  'presumed.body': ['M-21', 'parts'],
  'presumed.gender': ['M-21', 'parts'],
  'presumed.age': ['M-21', 'parts'],
  'presumed.citizenship': ['M-21', 'named-parts'],
  'presumed.exploitation': ['M-21', 'parts'],
  'identified.body': ['M-21', 'parts'],
  'identified.gender': ['M-21', 'parts'],
  'identified.age': ['M-21', 'parts'],
  'identified.citizenship': ['M-21', 'named-parts'],
  'identified.exploitation': ['M-21', 'parts'],
  protection: ['M-22', 'counts'],
  assistance: ['M-22', 'parts'],
  claims: ['M-23', 'counts'],
  amounts: ['M-23', 'sum'],
  'non-punishment': ['M-23', 'counts'],
  'match-authorities': ['M-24', 'named-parts'],
  'match-results': ['M-24', 'parts'],
  'packages-sent': ['M-24', 'parts'],
  'packages-received': ['M-24', 'parts'],
} as const satisfies Record<string, readonly [string, Kind]>;

export type TableId = keyof typeof TABLES;
export const TABLE_IDS = Object.keys(TABLES) as TableId[];
export const TABLE_CODES = [...new Set(Object.values(TABLES).map(([code]) => code))];

/** One person, or one event, in one row. */
export type Observation = readonly [table: TableId, row: string, value?: number];

export interface Table {
  readonly id: TableId;
  readonly code: (typeof TABLE_CODES)[number];
  /** Absent where rows do not add up. null: suppressed. */
  readonly total?: number | null;
  readonly rows: readonly { readonly code: string; readonly value: number | null }[];
}

type Rows = readonly (readonly [code: string, values: readonly number[]])[];

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[Math.floor((sorted.length - 1) / 2)] ?? 0) + (sorted[Math.floor(sorted.length / 2)] ?? 0)) / 2;
}

/** Where even the total is small, the rows that exist would describe those few people. */
function asParts(rows: Rows): Pick<Table, 'total' | 'rows'> {
  const { total, counts } = partsOf(rows.map(([, values]) => values.length));
  return { total, rows: total === null ? [] : rows.map(([code], index) => ({ code, value: counts[index] ?? null })) };
}

function published(kind: Kind, rows: Rows): Pick<Table, 'total' | 'rows'> {
  if (kind === 'parts') return asParts(rows);
  const common = rows.filter(([, values]) => !isSmall(values.length));
  if (kind === 'named-parts') {
    const rare = rows.filter((row) => !common.includes(row)).flatMap(([, values]) => values);
    return asParts(rare.length === 0 ? common : [...common, ['other', rare]]);
  }
  if (kind === 'counts') return { rows: rows.map(([code, { length }]) => ({ code, value: isSmall(length) ? null : length })) };
  return { rows: common.map(([code, values]) => ({ code, value: kind === 'sum' ? sumOf(values) : medianOf(values) })) };
}

/** Collects observations, and gives only what may be published. */
export class Tally {
  private readonly tables = new Map<TableId, Map<string, number[]>>();

  /** Of one person, who counts once in a row. Their values in it are added up. */
  add(observations: readonly Observation[]): void {
    const seen = new Set<string>();
    for (const [table, row] of observations) {
      if (seen.has(`${table} ${row}`)) continue;
      seen.add(`${table} ${row}`);
      const rows = this.tables.get(table) ?? new Map<string, number[]>();
      const values = rows.get(row) ?? [];
      values.push(sumOf(observations.filter((each) => each[0] === table && each[1] === row).map(([, , value = 0]) => value)));
      this.tables.set(table, rows.set(row, values));
    }
  }

  /** Empty where nothing happened. */
  published(period: 'quarter' | 'year'): Table[] {
    const ids = TABLE_IDS.filter((id) => ['M-19', 'M-20'].includes(TABLES[id][0]) === (period === 'quarter'));
    if (!ids.some((id) => this.tables.has(id))) return [];
    return ids.map((id) => {
      const [code, kind] = TABLES[id];
      const rows = [...(this.tables.get(id) ?? [])].toSorted(([a], [b]) => (a < b ? -1 : 1));
      return { id, code, ...published(kind, rows) };
    });
  }
}
