import { testDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMAS } from '../database/schemas.js';

test.each(SCHEMAS)(
  '%s: functions that run as the owner search temporary tables last, and are not executable by PUBLIC',
  async (service, schema) => {
    const database = await testDatabase(service, schema);
    const client = new pg.Client({ connectionString: database.ownerUrl });
    try {
      await client.connect();
      const { rows } = await client.query(
        `SELECT proname, proconfig, proacl FROM pg_proc WHERE prosecdef AND pronamespace = 'public'::regnamespace
          AND (has_function_privilege('public', oid, 'EXECUTE') OR NOT EXISTS (SELECT FROM unnest(proconfig) c WHERE c LIKE 'search_path=%, pg_temp'))`,
      );
      expect(rows).toEqual([]);
    } finally {
      await client.end();
      await database.drop();
    }
  },
);
