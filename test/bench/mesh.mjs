/** The mesh as `npm start` runs it, on a given database and broker; what `load.mjs` drives. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { call } from './load.mjs';
import { startSystem } from './system.mjs';

const SERVICES = ['gateway', 'intake', 'country-risk', 'reintegration-partner', 'notification'];
const EVENTS = { 'support.requested': 'requested', 'risk-review.completed': 'reviewed', 'return.status-changed': 'status' };

/** Gives the evidence content without uploading a file for each case. Releases up to 0.3.0 have no such column and need none. */
const GIVE_CONTENT = `DO $$ BEGIN
  UPDATE evidence SET is_written = true WHERE NOT is_written AND kind IN ('EV-01', 'EV-11', 'EV-12', 'EV-17');
EXCEPTION WHEN undefined_column THEN NULL; END $$`;

/** Machine accounts of the demonstration: a case system that hands over files, and a partner's system that answers. */
async function machineToken(issuer, clientId) {
  const response = await fetch(`${issuer}/token`, {
    method: 'POST',
    headers: { authorization: `Basic ${Buffer.from(`${clientId}:demo-secret-of-${clientId}`).toString('base64')}` },
    body: new URLSearchParams({ grant_type: 'client_credentials', scope: 'api' }),
  });
  if (!response.ok) throw new Error(`No token for ${clientId}: ${String(response.status)} ${await response.text()}`);
  return `Bearer ${(await response.json()).access_token}`;
}

function announcement({ fields, content }) {
  const data = JSON.parse(content);
  const event = EVENTS[fields.routingKey];
  if (event === 'status') return data.to === 'ready-for-decision' ? { event: 'ready', caseRef: data.caseRef } : undefined;
  return { event, caseRef: data.caseRef, data };
}

/** `nodeOptions`: as the floor has them; empty, the small memory that `npm start` gives its services. */
export async function startMesh({ adminUrl, amqpUrl, folder, payload, repository, nodeOptions = '--max-semi-space-size=64' }) {
  const settings = {
    DATABASE_URL: adminUrl,
    AMQP_URL: amqpUrl,
    NODE_OPTIONS: nodeOptions,
    LOG_LEVEL: 'warn',
    // Tens of thousands arrive in the same weeks.
    REINTEGRATION_PARTNER_DEMONSTRATION_PLACES: '200000',
  };
  const { address, issuer, stop } = await startSystem(folder, settings, repository);
  const [authority, partner] = [
    await machineToken(issuer, 'authority-north-case-system'),
    await machineToken(issuer, 'ngo-harbour-system'),
  ];
  const post = async (path, authorization, body) => {
    const { status, text } = await call('POST', `${address}${path}`, { headers: { authorization, 'idempotency-key': randomUUID() }, body });
    return status === 201 ? { value: JSON.parse(text) } : { problem: `${path} ${String(status)} ${text.slice(0, 500)}` };
  };
  return {
    name: 'mesh',
    address,
    issuer,
    authority,
    mailFolder: join(folder, 'mail'),
    pids: Object.fromEntries(SERVICES.map((name) => [name, Number(readFileSync(join(folder, `logs/${name}.pid`), 'utf8'))])),
    watch: { amqpUrl, exchange: 'safeguard.events', keys: Object.keys(EVENTS), read: announcement },
    register: async () => {
      const { value, problem } = await post('/api/returns', authority, payload);
      return problem === undefined ? { caseRef: value.caseRef } : { problem };
    },
    confirm: async ({ data }) => {
      const { problem } = await post(`/api/support-requests/${data.supportRequestId}/confirmation`, partner, {
        services: data.services.map(({ code }) => code),
        coversFrom: data.travelWindow.earliest,
        coversTo: data.travelWindow.latest,
        caseworker: 'Caseworker on duty',
        alternate: 'Alternate on duty',
      });
      return problem;
    },
    /** Lets one officer approve the cases registered so far. */
    giveContent: async () => {
      const intake = new pg.Client(Object.assign(new URL(adminUrl), { pathname: '/safeguard_intake' }).href);
      await intake.connect();
      await intake.query(GIVE_CONTENT).finally(() => intake.end());
    },
    stop,
  };
}
