/** Profiles a benchmark's own PostgreSQL: the statements and functions that took the most time. */
import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { databaseUrl } from '../../deploy/local/provision.mjs';

/** Server settings that the functions below need. */
export const STATEMENT_STATISTICS = {
  shared_preload_libraries: 'pg_stat_statements',
  'pg_stat_statements.track_planning': 'on',
  track_functions: 'all',
};

/** An idle connection reports its function calls only after ten seconds. */
const REPORTED_AFTER_MS = 11_000;

async function query(adminUrl, database, sql, values) {
  const client = new pg.Client({ connectionString: databaseUrl(adminUrl, database) });
  await client.connect();
  try {
    return (await client.query(sql, values)).rows;
  } finally {
    await client.end();
  }
}

export async function resetStatements(adminUrl) {
  await pause(REPORTED_AFTER_MS);
  await query(adminUrl, 'postgres', 'CREATE EXTENSION IF NOT EXISTS pg_stat_statements; SELECT pg_stat_statements_reset()');
  for (const { datname } of await query(adminUrl, 'postgres', "SELECT datname FROM pg_database WHERE datname LIKE 'safeguard%'"))
    await query(adminUrl, datname, 'SELECT pg_stat_reset()');
}

/** The time of triggers and guards is also part of the time of the statements that ran them. */
export async function printStatements(adminUrl, { cases, limit }) {
  const statements = await query(
    adminUrl,
    'postgres',
    `SELECT round((total_exec_time + total_plan_time)::numeric / $1, 3) AS ms, round(total_plan_time::numeric / $1, 3) AS planning,
       calls, d.datname, regexp_replace(query, '\\s+', ' ', 'g') AS text
     FROM pg_stat_statements s JOIN pg_database d ON d.oid = s.dbid ORDER BY total_exec_time + total_plan_time DESC LIMIT $2`,
    [cases, limit],
  );
  for (const { ms, planning, calls, datname, text } of statements)
    console.log(`    ${ms} ms a case (${planning} planning), ${calls} calls, ${datname}: ${text.slice(0, 220)}`);
  await pause(REPORTED_AFTER_MS);
  for (const database of new Set(statements.map(({ datname }) => datname).filter((name) => name.startsWith('safeguard')))) {
    const functions = await query(
      adminUrl,
      database,
      'SELECT funcname, calls, round((self_time / $1)::numeric, 3) AS ms FROM pg_stat_user_functions ORDER BY self_time DESC LIMIT $2',
      [cases, limit],
    );
    for (const { funcname, calls, ms } of functions) console.log(`    ${ms} ms a case, ${calls} calls, ${database}: ${funcname}()`);
  }
}
