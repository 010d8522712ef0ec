/** The records that grow with an office, but that copies of cases cannot supply: they belong to no case, or are encrypted. */
import { randomUUID } from 'node:crypto';
import { until } from '@safeguard/testing';
import type { FreshSystem } from '../fresh-system.mjs';
import { newCase, newReferral } from './new-cases.js';
import { addOfficeRecords, QUIET_COUNTRY } from './office-records.js';
import { answer, ask } from './partner-exchanges.js';
import { ANALYST, day, MONITOR, OFFICER, OPERATOR, PATIENCE_MS, post, REASONS, SENIOR } from './steps.js';
import type { Ids } from './steps.js';
import type { TimedApi } from './timed-api.js';

async function addCountryRecords(api: TimedApi): Promise<void> {
  const path = `/api/countries/${QUIET_COUNTRY}`;
  const source = { region: `${QUIET_COUNTRY}-HN`, source: `Generated ${randomUUID()}` };
  await post(api, ANALYST, `${path}/region-overrides`, { ...source, dimension: 'D1', effect: 'raise', level: 'extreme', from: day(0) });
  await post(api, ANALYST, `${path}/region-notes`, { ...source, outcome: 'adverse', dated: day(0), summary: REASONS });
  await post(api, ANALYST, '/api/country-events', { ...source, country: QUIET_COUNTRY, flag: 'crisisEvent', value: 'yes', from: day(0) });
  await post(api, SENIOR, '/api/suspensions', { country: QUIET_COUNTRY, source: 'authority', reasons: REASONS });
}

/** A benchmark calls no receiver, so the deliveries are written to the database. */
async function addDeliveries({ pools }: FreshSystem): Promise<void> {
  await pools.notification.query(
    `INSERT INTO delivery (delivery_id, webhook_id, recipient, occasion, channel, lane, address, language, time_zone, content, state, created_at, sent_at)
     SELECT gen_random_uuid(), webhook_id, webhook_id, gen_random_uuid(), 'webhook', 'generated', '', 'en', 'UTC', '{"code": "AL-07"}', 'sent', now(), now()
       FROM webhook, generate_series(1, 20)`,
  );
}

/** Adds an entry to each list. */
export async function addListEntries(api: TimedApi, system: FreshSystem): Promise<void> {
  await addOfficeRecords(api, system);
  await addCountryRecords(api);
  await addDeliveries(system);
  await newReferral(api);
  await post(api, 'dina.dpo', `/api/returns/${await newCase(api, ({ goal }) => goal === 'closed')}/erasure`, { reasons: REASONS });
  await post(api, MONITOR, '/api/complaints', { authority: 'authority-north', subject: 'officer', text: REASONS });
  await post(api, OPERATOR, '/api/accounts/links', { accounts: [randomUUID(), randomUUID()].map((user) => `${system.issuer}|${user}`) });
  const file = { facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal' }] };
  const { caseRef } = await post<{ caseRef: string }>(api, OFFICER, '/api/returns', file);
  await answer(api, await ask(api, caseRef));
}

/** Imports new cases, and then a change to each that waits for an officer. Returns the path that lists the update's cases. */
export async function syncRegister(api: TimedApi, cases: number): Promise<string> {
  const source = `register-${String(cases)}`;
  const sync = async (mode: string, escortType: string): Promise<string> => {
    const rows = Array.from({ length: cases }, (_, row) => `R-${String(row)},AL,${escortType}\n`);
    const table = `fileNumber,destinationCountry,escortType\n${rows.join('')}`;
    const { jobId = '' } = await api.send(OFFICER, `/api/returns/imports?source=${source}&mode=${mode}`, 'text/csv', table);
    const path = `/api/jobs/intake/${jobId}`;
    const reach = (status: string): Promise<boolean> =>
      until(async () => (await api.get<Ids>(OFFICER, path))['status'] === status, PATIENCE_MS, `the import to be ${status}`);
    await reach('previewed');
    await post(api, OFFICER, `${path}/application`);
    await reach('done');
    return `${path}/cases`;
  };
  await sync('add', 'none');
  return sync('update', 'social');
}
