/** Floor: takes cases over HTTP, publishes them, gathers the answers, says when a case is ready. */
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { answer, batched, consumer, database, event, fail, KEPT_OPEN, packed, publisher, readBody } from './wire.mjs';

const { DATABASE_URL, AMQP_URL, PORT } = process.env;
const db = database(DATABASE_URL);
await db.query(`
  CREATE TABLE planned_case (case_ref uuid PRIMARY KEY, payload bytea NOT NULL, reviewed boolean NOT NULL DEFAULT false,
    confirmed boolean NOT NULL DEFAULT false, ready boolean NOT NULL DEFAULT false);
  CREATE TABLE outbox (id uuid PRIMARY KEY, type text NOT NULL, body bytea NOT NULL);
  CREATE TABLE inbox (id uuid PRIMARY KEY);
  ALTER TABLE planned_case ALTER COLUMN payload SET STORAGE EXTERNAL;
  ALTER TABLE outbox ALTER COLUMN body SET STORAGE EXTERNAL;`);

const REGISTER = `
  WITH row AS MATERIALIZED (SELECT case_ref, id, substring($5::bytea FROM start FOR size) AS payload
                            FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::int[]) AS row (case_ref, id, start, size)),
       cases AS (INSERT INTO planned_case (case_ref, payload) SELECT case_ref, payload FROM row)
  INSERT INTO outbox SELECT id, 'case.submitted', payload FROM row`;

/** Marks, what the answer changes, the derived state and the event of it, in one statement; rows locked in order. */
const answered = (column) => `
  WITH marked AS (INSERT INTO inbox SELECT id FROM unnest($1::uuid[]) AS id ON CONFLICT DO NOTHING RETURNING id),
       fresh AS (SELECT DISTINCT case_ref FROM unnest($1::uuid[], $2::uuid[]) AS row (id, case_ref) JOIN marked USING (id)),
       locked AS (SELECT case_ref FROM planned_case JOIN fresh USING (case_ref) ORDER BY case_ref FOR UPDATE OF planned_case),
       changed AS (UPDATE planned_case c SET ${column} = true, ready = ${column === 'reviewed' ? 'confirmed' : 'reviewed'}
                   FROM locked WHERE c.case_ref = locked.case_ref RETURNING c.case_ref, c.ready),
       sent AS (INSERT INTO outbox SELECT gen_random_uuid(), 'case.ready', convert_to(json_build_object('caseRef', case_ref)::text, 'UTF8')
                FROM changed WHERE ready RETURNING id, body)
  SELECT id, body FROM sent`;

const publish = await publisher(AMQP_URL, db);
const register = batched(async (cases) => {
  const values = [
    cases.map(({ caseRef }) => caseRef),
    cases.map(({ message }) => message.id),
    ...packed(cases.map(({ message }) => message.body)),
  ];
  await db.query({ name: 'register', text: REGISTER, values });
  publish(cases.map(({ message }) => message));
});

await consumer(AMQP_URL, 'floor.intake', ['review.completed', 'support.requested', 'support.confirmed'], async (type, batch) => {
  if (type === 'support.requested') {
    await db.query('INSERT INTO inbox SELECT id FROM unnest($1::uuid[]) AS id ON CONFLICT DO NOTHING', [batch.map(({ id }) => id)]);
    return;
  }
  const statement = answered(type === 'review.completed' ? 'reviewed' : 'confirmed');
  const { rows } = await db.query({
    name: type,
    text: statement,
    values: [batch.map(({ id }) => id), batch.map(({ data }) => data.caseRef)],
  });
  if (rows.length > 0) publish(rows.map(({ id, body }) => ({ id, type: 'case.ready', body })));
});

createServer(KEPT_OPEN, (request, response) => {
  readBody(request)
    .then(async (body) => {
      JSON.parse(body); // as whoever reads it must
      const caseRef = randomUUID();
      const named = Buffer.concat([Buffer.from(`{"caseRef":"${caseRef}",`), body.subarray(1)]);
      await register({ caseRef, message: event('case.submitted', named) });
      answer(response, 201, { caseRef });
    })
    .catch(fail);
}).listen(Number(PORT), '127.0.0.1', () => process.send?.('ready'));
