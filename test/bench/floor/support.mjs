/** Floor: asks for support for each submitted case; takes confirmations over HTTP. */
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { answer, batched, consumer, database, fail, KEPT_OPEN, publisher, readBody } from './wire.mjs';

const { DATABASE_URL, AMQP_URL, PORT } = process.env;
const db = database(DATABASE_URL);
await db.query(`
  CREATE TABLE request (request_id uuid PRIMARY KEY, case_ref uuid NOT NULL, services text NOT NULL, confirmed boolean NOT NULL DEFAULT false);
  CREATE TABLE outbox (id uuid PRIMARY KEY, type text NOT NULL, body bytea NOT NULL);
  CREATE TABLE inbox (id uuid PRIMARY KEY);`);

const REQUEST = `
  WITH marked AS (INSERT INTO inbox SELECT id FROM unnest($1::uuid[]) AS id ON CONFLICT DO NOTHING RETURNING id),
       fresh AS (SELECT row.* FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::text[]) AS row (id, case_ref, request_id, services) JOIN marked USING (id)),
       requests AS (INSERT INTO request (request_id, case_ref, services) SELECT request_id, case_ref, services FROM fresh),
       sent AS (INSERT INTO outbox SELECT gen_random_uuid(), 'support.requested', convert_to(services, 'UTF8') FROM fresh RETURNING id, body)
  SELECT id, body FROM sent`;

const CONFIRM = `
  WITH changed AS (UPDATE request SET confirmed = true WHERE request_id = ANY($1::uuid[]) AND NOT confirmed RETURNING case_ref),
       sent AS (INSERT INTO outbox SELECT gen_random_uuid(), 'support.confirmed', convert_to(json_build_object('caseRef', case_ref)::text, 'UTF8') FROM changed RETURNING id, body)
  SELECT id, body FROM sent`;

const publish = await publisher(AMQP_URL, db);
const confirm = batched(async (ids) => {
  const { rows } = await db.query({ name: 'confirm', text: CONFIRM, values: [ids] });
  publish(rows.map(({ id, body }) => ({ id, type: 'support.confirmed', body })));
});

await consumer(AMQP_URL, 'floor.support', ['case.submitted'], async (_, batch) => {
  const requestIds = batch.map(() => randomUUID());
  const { rows } = await db.query({
    name: 'request',
    text: REQUEST,
    values: [
      batch.map(({ id }) => id),
      batch.map(({ data }) => data.caseRef),
      requestIds,
      batch.map(({ data }, index) =>
        JSON.stringify({ caseRef: data.caseRef, requestId: requestIds[index], services: ['SV-01', 'SV-12', 'SV-23'] }),
      ),
    ],
  });
  publish(rows.map(({ id, body }) => ({ id, type: 'support.requested', body })));
});

createServer(KEPT_OPEN, (request, response) => {
  readBody(request)
    .then(async (body) => {
      JSON.parse(body);
      await confirm(request.url.split('/')[2]);
      answer(response, 201, {});
    })
    .catch(fail);
}).listen(Number(PORT), '127.0.0.1', () => process.send?.('ready'));
