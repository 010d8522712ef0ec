import { loadConfig } from '@safeguard/platform';
import { IsUrl } from 'class-validator';
import { DataSource } from 'typeorm';
import type { MigrationInterface } from 'typeorm';
import { UtcClient } from './utc-client.js';

export type MigrationClass = new () => MigrationInterface;

function sourceOf(url: string, migrations: readonly MigrationClass[]): DataSource {
  return new DataSource({
    type: 'postgres',
    url,
    migrations: [...migrations],
    migrationsTableName: 'migration',
    entities: [],
    extra: { Client: UtcClient },
  });
}

/** Brings a database up to date as its owner, each migration in a transaction of its own; returns the names applied. */
export async function runMigrations(url: string, migrations: readonly MigrationClass[]): Promise<string[]> {
  const source = await sourceOf(url, migrations).initialize();
  try {
    // Two starters at once: the second waits here and then finds nothing to do.
    const runner = source.createQueryRunner();
    await runner.query("SELECT pg_advisory_lock(hashtext('return-safeguard-migrations'))");
    try {
      const applied = await source.runMigrations({ transaction: 'each' });
      return applied.map((migration) => migration.name);
    } finally {
      await runner.query("SELECT pg_advisory_unlock(hashtext('return-safeguard-migrations'))");
      await runner.release();
    }
  } finally {
    await source.destroy();
  }
}

class MigrateConfig {
  /** The owner of the tables: no service runs as it. */
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly MIGRATION_DATABASE_URL!: string;
}

/** What a service's `migrate.js` does: migrates the database that the environment names, and prints what was applied. */
export async function migrateService(service: string, migrations: readonly MigrationClass[]): Promise<void> {
  const applied = await runMigrations(loadConfig(MigrateConfig).MIGRATION_DATABASE_URL, migrations);
  process.stdout.write(`${service}: ${applied.length === 0 ? 'up to date' : applied.join(', ')}\n`);
}

/** Undoes every migration, newest first: tests prove that each can be taken back. */
export async function revertAllMigrations(url: string, migrations: readonly MigrationClass[]): Promise<void> {
  const source = await sourceOf(url, migrations).initialize();
  try {
    for (let remaining = migrations.length; remaining > 0; remaining -= 1) await source.undoLastMigration({ transaction: 'each' });
  } finally {
    await source.destroy();
  }
}

/** In the latest definition of a function, whoever wrote it: its settings and all else that changed since stay. Fails where the text is not there. */
export const inFunction = (name: string, before: string, after: string): string => `
DO $change$
DECLARE
  definition CONSTANT text := pg_get_functiondef('${name}'::regproc);
BEGIN
  IF position($text$${before}$text$ IN definition) = 0 THEN RAISE EXCEPTION '${name} has changed'; END IF;
  EXECUTE replace(definition, $text$${before}$text$, $text$${after}$text$);
END $change$;`;
