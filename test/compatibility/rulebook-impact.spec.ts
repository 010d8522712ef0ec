import { DATABASE_ROLES, testDatabase } from '@safeguard/testing';
import { unzipSync } from 'fflate';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import pg from 'pg';
import { SCHEMA } from '../../apps/country-risk/src/database/index.js';
import { loadRulebook } from '../../apps/country-risk/src/rulebook/load-rulebook.js';

async function query(url: string, sql: string) {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return await client.query(sql);
  } finally {
    await client.end();
  }
}

test('rulebook impact previews the shipped rulebook on the database of release 0.2.0, before any migration', async () => {
  const dump = unzipSync(readFileSync(new URL('format-2/installation.zip', import.meta.url)))['databases/country-risk.sql'];
  const database = await testDatabase('country-risk', SCHEMA);
  const name = new URL(database.superUrl).pathname.slice(1);
  await database.drop();
  await query(process.env['TEST_DATABASE_URL']!, `CREATE DATABASE ${name} TEMPLATE template0 OWNER ${DATABASE_ROLES['country-risk'][0]}`);
  try {
    await query(database.superUrl, Buffer.from(dump).toString());
    const STORED = `SELECT digest AS "inForce", (SELECT count(*)::int FROM reviewed_return WHERE is_open AND review_id IS NOT NULL) AS open
                    FROM rulebook_in_force`;
    const [stored] = (await query(database.superUrl, STORED)).rows;
    const command = ['deploy/local/return-safeguard.mjs', 'rulebook', 'impact', '--json'];
    const env = { ...process.env, NODE_OPTIONS: '', DATABASE_URL: database.url('country_risk_app') };
    const { stdout } = await promisify(execFile)(process.execPath, command, { env });
    expect(stored.open).toBeGreaterThan(0);
    expect(JSON.parse(stdout)).toMatchObject({ ...stored, candidate: loadRulebook().digest });
    expect((await query(database.superUrl, STORED)).rows).toEqual([stored]);
  } finally {
    await database.drop();
  }
});
