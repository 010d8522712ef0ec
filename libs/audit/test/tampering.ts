import type pg from 'pg';

/** One change by a database superuser, and what the verifier must report about it. */
export interface Tampering {
  readonly what: string;
  /** Regular expressions, each of which must match at least one finding. */
  readonly names: readonly string[];
  readonly apply: () => Promise<void>;
  readonly undo: () => Promise<void>;
}

type Random = (below: number) => number;
type Row = Readonly<Record<string, unknown>>;

/** For each column, SQL that changes its value. */
const COLUMNS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  audit_entry: {
    audit_entry_id: 'audit_entry_id + 100000',
    recorded_at: "recorded_at + interval '1 microsecond'",
    action: "action || ' '",
    actor: "'issuer|nobody'",
    organisation: "organisation || 'x'",
    roles: "array_append(roles, 'monitor')",
    subject: "'another-case'",
    detail: `jsonb_set(detail, '{outcome}', '"approved"')`,
  },
  audit_pending: { audit_entry_id: 'audit_entry_id + 100000' },
  audit_leaf: {
    leaf_index: 'leaf_index + 100000',
    audit_entry_id: 'audit_entry_id + 100000',
    leaf_hash: 'set_byte(leaf_hash, 7, get_byte(leaf_hash, 7) # 1)',
    entry: 'set_byte(entry, 30, get_byte(entry, 30) # 1)',
  },
  audit_tile: {
    level: 'level + 5',
    tile_index: 'tile_index + 100',
    root: 'set_byte(root, 7, get_byte(root, 7) # 1)',
    hashes: 'set_byte(hashes, 4711, get_byte(hashes, 4711) # 1)',
    above: 'set_byte(above, 4711, get_byte(above, 4711) # 1)',
  },
  audit_checkpoint: {
    number: 'number + 100',
    size: 'size + 1',
    root: 'set_byte(root, 7, get_byte(root, 7) # 1)',
    note: "replace(note, E'\\n\\n', E'\\nextension\\n\\n')",
  },
  audit_cosignature: {
    size: 'size + 1',
    witness: "witness || 'x'",
    line: "translate(line, 'ABCDEFGHIJKLMNOPQRSTUVWXYZ', 'BCDEFGHIJKLMNOPQRSTUVWXYZA')",
  },
};

const TABLES = Object.keys(COLUMNS);
const at = (row: Row, column: string): string => String(row[column]);

/** Returns the pattern by which a finding names the row. */
function nameOf(table: string, row: Row): string {
  switch (table) {
    case 'audit_entry':
    case 'audit_pending':
      return `entry ${at(row, 'audit_entry_id')}`;
    case 'audit_leaf':
      return `leaf ${at(row, 'leaf_index')}`;
    case 'audit_tile':
      return `tile ${at(row, 'level')}/${at(row, 'tile_index')}`;
    case 'audit_cosignature':
      return `size ${at(row, 'size')}\\D.*${at(row, 'witness')}`;
    default:
      return `size ${at(row, 'size')}`;
  }
}

/** Returns the row with its size increased by one. */
const oneMore = (row: Row): Row => ({ ...row, size: Number(row['size']) + 1 });

const sameRow = (row: Row): [string, string[]] => [`ctid = $1`, [at(row, 'ctid')]];

/** A pending entry is not yet covered by a checkpoint, so only its existence can be verified. */
const LOGGED = 'WHERE audit_entry_id IN (SELECT audit_entry_id FROM audit_leaf)';
/** Tables whose rows have nothing to swap. */
const NOT_SWAPPED = ['audit_tile', 'audit_pending'];

/** Picks a random row and a random way to tamper with it. */
export async function randomTampering(client: pg.Client, random: Random): Promise<Tampering> {
  const table = TABLES[random(TABLES.length)] as string;
  const { rows } = await client.query<Row>(
    `SELECT ctid, * FROM ${table} ${table === 'audit_entry' ? LOGGED : ''} ORDER BY ${table === 'audit_pending' ? '2' : '2, 3'}`,
  );
  const row = rows[random(rows.length)] as Row;
  // A deleted cosignature leaves no trace, so only the witness itself could notice it.
  const gone = table === 'audit_cosignature' ? [] : ['delete'];
  const kinds = [...Object.keys(COLUMNS[table] ?? {}), ...gone, 'insert', ...(NOT_SWAPPED.includes(table) ? [] : ['swap'])];
  const kind = kinds[random(kinds.length)] as string;
  const backup = async (): Promise<void> => {
    await client.query(`DROP TABLE IF EXISTS untouched; CREATE TABLE untouched AS TABLE ${table}`);
  };
  const undo = async (): Promise<void> => {
    const identity = table === 'audit_entry' ? 'OVERRIDING SYSTEM VALUE' : '';
    await client.query(`DELETE FROM ${table}; INSERT INTO ${table} ${identity} SELECT * FROM untouched; DROP TABLE untouched`);
  };
  const tampering = (names: readonly string[], change: () => Promise<unknown>): Tampering => ({
    what: `${table} ${nameOf(table, row)} ${kind}`,
    names,
    apply: async () => {
      await backup();
      await change();
    },
    undo,
  });
  const [where, values] = sameRow(row);
  if (kind === 'delete') return tampering([nameOf(table, row)], () => client.query(`DELETE FROM ${table} WHERE ${where}`, values));
  if (kind === 'insert') return inserted(client, table, row, tampering);
  if (kind === 'swap') return swapped(client, table, rows, row, random, tampering);
  const set = `${kind} = ${COLUMNS[table]?.[kind] ?? ''}`;
  // An identity column can be updated only after its identity is dropped.
  const identity = kind === 'audit_entry_id' && table === 'audit_entry';
  const found = table === 'audit_cosignature' && kind === 'size' ? oneMore(row) : row;
  return tampering([nameOf(table, found)], async () => {
    if (identity) await client.query('ALTER TABLE audit_entry ALTER audit_entry_id DROP IDENTITY');
    await client.query(`UPDATE ${table} SET ${set} WHERE ${where}`, values);
    if (identity) await client.query('ALTER TABLE audit_entry ALTER audit_entry_id ADD GENERATED ALWAYS AS IDENTITY (START 1000000)');
  });
}

type Make = (names: readonly string[], change: () => Promise<unknown>) => Tampering;

/** Inserts a copy of the row under a new key. */
function inserted(client: pg.Client, table: string, row: Row, make: Make): Tampering {
  const [where, values] = sameRow(row);
  const copy = (columns: string, select: string, identity = ''): Promise<unknown> =>
    client.query(`INSERT INTO ${table} (${columns}) ${identity} SELECT ${select} FROM ${table} WHERE ${where}`, values);
  switch (table) {
    case 'audit_entry': {
      const columns = 'audit_entry_id, recorded_at, action, actor, organisation, roles, subject, detail';
      const select = columns.replace('audit_entry_id', '777777');
      return make(['entry 777777'], () => copy(columns, select, 'OVERRIDING SYSTEM VALUE'));
    }
    case 'audit_pending':
      return make(['entry 777777'], () => copy('audit_entry_id', '777777'));
    case 'audit_leaf':
      return make(['leaf 777777'], () => copy('leaf_index, audit_entry_id, leaf_hash, entry', '777777, 777777, leaf_hash, entry'));
    case 'audit_tile':
      return make(['tile 0/777'], () => copy('level, tile_index, root, hashes, above', '0, 777, root, hashes, above'));
    case 'audit_cosignature':
      return make([nameOf(table, { ...row, witness: 'another-witness' })], () =>
        copy('size, witness, line', "size, 'another-witness', line"),
      );
    default:
      return make([nameOf(table, oneMore(row))], () => copy('number, size, root, note', 'number + 50, size + 1, root, note'));
  }
}

/** Swaps two rows. */
function swapped(client: pg.Client, table: string, rows: readonly Row[], row: Row, random: Random, make: Make): Tampering {
  const others = rows.filter((each) => each !== row);
  const other = others[random(others.length)] as Row;
  const swap = (columns: string): Promise<unknown> =>
    client.query(
      `UPDATE ${table} t SET (${columns}) = (SELECT ${columns} FROM ${table} o WHERE o.ctid = CASE t.ctid WHEN $1 THEN $2::tid ELSE $1::tid END)
       WHERE t.ctid IN ($1::tid, $2::tid)`,
      [row['ctid'], other['ctid']],
    );
  const names = [nameOf(table, row), nameOf(table, other)];
  if (table === 'audit_entry') return make(names, () => swap('recorded_at, action, actor, organisation, roles, subject, detail'));
  if (table === 'audit_checkpoint') return make(names, () => swap('root, note'));
  if (table === 'audit_cosignature') return make(names, () => swap('line'));
  return make(names, async () => {
    // The unique entry id moves with the row, so the constraint is dropped during the swap.
    await client.query('ALTER TABLE audit_leaf DROP CONSTRAINT audit_leaf_once');
    await swap('audit_entry_id, leaf_hash, entry');
    await client.query('ALTER TABLE audit_leaf ADD CONSTRAINT audit_leaf_once UNIQUE (audit_entry_id)');
  });
}
