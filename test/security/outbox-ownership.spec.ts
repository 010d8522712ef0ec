import { EVENTS, SERVICE_NAMES } from '@safeguard/contracts';
import { EVENTS_EXCHANGE } from '@safeguard/messaging';
import { testDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMA as COUNTRY_RISK } from '../../apps/country-risk/src/database/index.js';
import { SCHEMA as INTAKE } from '../../apps/intake/src/database/index.js';
import { SCHEMA as NOTIFICATION } from '../../apps/notification/src/database/index.js';
import { SCHEMA as PARTNER } from '../../apps/reintegration-partner/src/database/index.js';

const typed = (type: string) => ({ 'cloudEvents:type': type });

test.each([
  ['country-risk', COUNTRY_RISK],
  ['intake', INTAKE],
  ['notification', NOTIFICATION],
  ['reintegration-partner', PARTNER],
] as const)('the outbox of %s accepts its own events and replays, and rejects those of another service', async (service, migrations) => {
  const database = await testDatabase(service, migrations);
  const client = new pg.Client({ connectionString: database.ownerUrl });
  const add = (exchange: string, key: string, headers: object): Promise<unknown> =>
    client.query(
      `INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until) VALUES (gen_random_uuid(), $1, $2, $3, '{}', now())`,
      [exchange, key, headers],
    );
  const refused = (statement: Promise<unknown>) => expect(statement).rejects.toMatchObject({ constraint: 'outbox_own_voice' });
  const others: string[] = SERVICE_NAMES.filter((each) => each !== service);
  try {
    await client.connect();
    for (const { message, from } of EVENTS) {
      const added = add(EVENTS_EXCHANGE, message.type, typed(message.type));
      await (others.includes(from) ? refused(added) : added);
    }
    await add('', `${service}.events`, {});
    for (const other of others) await refused(add('', `${other}.events`, typed('return.erased')));
    await refused(add('', `${service}.events`, { BCC: ['intake.events'] }));
    for (const headers of [{}, typed('return.erased'), { ...typed('attention.raised'), CC: ['return.erased'] }])
      await refused(add(EVENTS_EXCHANGE, 'attention.raised', headers));
    await refused(client.query(`UPDATE outbox SET exchange = ''`));
  } finally {
    await client.end();
    await database.drop();
  }
});
