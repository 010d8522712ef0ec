import { testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMA } from '../src/database/index.js';

/** For a service that runs alone: what its neighbours say goes through its own outbox. */
export async function databaseWithoutNeighbours(): Promise<TestDatabase> {
  const database = await testDatabase('country-risk', SCHEMA);
  const owner = new pg.Client({ connectionString: database.ownerUrl });
  await owner.connect();
  await owner.query('ALTER TABLE outbox DROP CONSTRAINT outbox_own_voice');
  await owner.end();
  return database;
}
