import { testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMA } from '../src/database/index.js';

/**
 * Creates a database for running the service without its peer services. Tests can send the peers' messages through the service's own
 * outbox.
 */
export async function databaseWithoutPeers(): Promise<TestDatabase> {
  const database = await testDatabase('country-risk', SCHEMA);
  const owner = new pg.Client({ connectionString: database.ownerUrl });
  await owner.connect();
  await owner.query('ALTER TABLE outbox DROP CONSTRAINT outbox_own_voice');
  await owner.end();
  return database;
}
