import type { PersistenceOptions } from '@safeguard/persistence';
import { DataSource } from 'typeorm';
import type { EntityMetadata } from 'typeorm';

interface StoredColumn {
  readonly name: string;
  readonly type: string;
  readonly isNullable: boolean;
}

/** A domain counts as its base type. */
const COLUMNS = `
  SELECT a.attname AS name, format_type(coalesce(nullif(t.typbasetype, 0), t.oid), NULL) AS type, NOT a.attnotnull AS "isNullable"
  FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
  WHERE a.attrelid = to_regclass($1) AND a.attnum > 0 AND NOT a.attisdropped`;

const UNIQUE_KEYS = `
  SELECT ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = i.indrelid AND attnum = ANY (i.indkey)) AS columns
  FROM pg_index i WHERE i.indrelid = to_regclass($1) AND i.indisunique AND i.indpred IS NULL AND i.indexprs IS NULL`;

const describeColumn = (type: string, isNullable: boolean): string => `${type}${isNullable ? '' : ' NOT NULL'}`;

async function mismatchesOf(db: DataSource, entity: EntityMetadata): Promise<string[]> {
  const stored = await db.query<StoredColumn[]>(COLUMNS, [entity.tableName]);
  if (stored.length === 0) return [`${entity.name}: table ${entity.tableName} does not exist`];

  const mismatches = entity.columns.flatMap((column) => {
    const found = stored.find(({ name }) => name === column.databaseName);
    const declared = describeColumn(`${db.driver.normalizeType(column)}${column.isArray ? '[]' : ''}`, column.isNullable);
    const actual = found === undefined ? 'missing' : describeColumn(found.type, found.isNullable);
    return declared === actual
      ? []
      : [`${entity.name}.${column.propertyName}: declared ${declared}, but ${column.databaseName} is ${actual}`];
  });

  const key = entity.primaryColumns.map(({ databaseName }) => databaseName);
  const uniqueKeys = await db.query<{ columns: string[] }[]>(UNIQUE_KEYS, [entity.tableName]);
  if (!uniqueKeys.some(({ columns }) => columns.every((name) => key.includes(name))))
    mismatches.push(`${entity.name}: the primary key (${key.join(', ')}) is not unique in ${entity.tableName}`);
  return mismatches;
}

/**
 * Compares entities with the migrated database at `url`: tables, column names, types, nullability and keys. Returns one line for each
 * difference. An entity may leave out columns that it does not use.
 */
export async function entityMismatches(url: string, entities: PersistenceOptions['entities']): Promise<string[]> {
  const db = await new DataSource({
    type: 'postgres',
    url,
    entities: [...entities] as never,
    installExtensions: false,
    poolSize: 1,
  }).initialize();
  try {
    const mismatches: string[] = [];
    for (const entity of db.entityMetadatas) mismatches.push(...(await mismatchesOf(db, entity)));
    return mismatches;
  } finally {
    await db.destroy();
  }
}
