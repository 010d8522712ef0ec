import { isSmall, partsOf } from '@safeguard/platform';
import { TABLE_IDS, TABLES } from './tables.js';
import type { Kind, Observation, Table, TableId } from './tables.js';

type Rows = readonly (readonly [code: string, values: readonly number[]])[];

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[Math.floor((sorted.length - 1) / 2)] ?? 0) + (sorted[Math.floor(sorted.length / 2)] ?? 0)) / 2;
}

/** If even the total is small, no rows are listed, because their codes would describe those few people. */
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

/** Collects observations, and returns only what may be published. */
export class Tally {
  private readonly tables = new Map<TableId, Map<string, number[]>>();

  /** Adds one person's observations. The person counts once in each row, and their values in that row are summed. */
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

  /** Returns no tables if nothing happened. */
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
