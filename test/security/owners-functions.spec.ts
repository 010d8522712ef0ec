import { testDatabase } from '@safeguard/testing';
import pg from 'pg';
import { MIGRATIONS as COUNTRY_RISK } from '../../apps/country-risk/src/migrations/index.js';
import { MIGRATIONS as GATEWAY } from '../../apps/gateway/src/migrations/index.js';
import { MIGRATIONS as INTAKE_KEYS } from '../../apps/intake/src/key-store/migrations/index.js';
import { MIGRATIONS as INTAKE } from '../../apps/intake/src/migrations/index.js';
import { MIGRATIONS as ISSUER } from '../../apps/issuer/src/migrations/index.js';
import { MIGRATIONS as NOTIFICATION } from '../../apps/notification/src/migrations/index.js';
import { MIGRATIONS as PARTNER } from '../../apps/reintegration-partner/src/migrations/index.js';

test.each([
  ['country-risk', COUNTRY_RISK],
  ['gateway', GATEWAY],
  ['intake', INTAKE],
  ['intake-keys', INTAKE_KEYS],
  ['issuer', ISSUER],
  ['notification', NOTIFICATION],
  ['reintegration-partner', PARTNER],
] as const)('%s: what runs as the owner looks at temporary tables last, and is not for everybody', async (service, migrations) => {
  const database = await testDatabase(service, migrations);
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
});
