/**
 * `npm run bench:matching`: whom to ask, as the service finds it for a request: the directory looked at in the request's transaction, hard criteria,
 * ranking and the best set. 10,000 generated partners, 500 of them in the region and 1,500 more elsewhere in the country; nobody can do everything,
 * so that every case needs a set. Measured with places as they were read within the last second, and with places read anew for each request.
 * Then the plans of the two statements that are run.
 *
 * MATCHING_PARTNERS (10000), MATCHING_CASES (2000)
 */
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import 'reflect-metadata';
import pg from 'pg';
import { DATABASE_ROLES } from '../../deploy/local/runtime/services.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl, provision } from '../../deploy/local/provision.mjs';
import { randomOf } from './generated-returns.mjs';

const dist = (path) => import(new URL(`../../dist/${path}`, import.meta.url).href);
const { matchPartners } = await dist('apps/reintegration-partner/src/matching/match-partners.js');
const { PartnerDirectory } = await dist('apps/reintegration-partner/src/matching/partner-directory.service.js');
const { CatalogueService } = await dist('apps/reintegration-partner/src/catalogue/catalogue.service.js');
const { SERVICE_CODES } = await dist('libs/contracts/src/index.js');

const count = Number(process.env.MATCHING_PARTNERS ?? 10_000);
const cases = Number(process.env.MATCHING_CASES ?? 2_000);
const DESTINATION = { country: 'MD', region: 'MD-CU' };
const COUNTRIES = ['AL', 'NG', 'RO', 'UA', 'GE', 'VN', 'PH', 'IN'];
const REGIONS = ['MD-BA', 'MD-CA', 'MD-SO', 'MD-UN', 'MD-OR'];
const random = randomOf(5);
const pick = (values) => values[Math.floor(random() * values.length)];
const some = (values, share) => values.filter(() => random() < share);
const today = new Date().toISOString().slice(0, 10);
const day = (offset) => new Date(Date.parse(today) + offset * 86_400_000).toISOString().slice(0, 10);

function partner(index) {
  const [country, regions] = index < count / 20 ? ['MD', ['MD-CU']] : index < count / 5 ? ['MD', [pick(REGIONS)]] : [pick(COUNTRIES), []];
  return {
    partnerId: randomUUID(), placeId: randomUUID(), organisation: `ngo-${String(index)}`, country, regions, languages: some(['ro', 'en', 'ru'], 0.7),
    status: random() < 0.95 ? 'vetted' : 'suspended', specialisations: some(['trafficking', 'children', 'health'], 0.5), outcome: random(),
    hours: Math.ceil(random() * 100), child: random() < 0.7, services: some(SERVICE_CODES, 0.3).map((code) => ({ serviceId: randomUUID(), code, places: Math.ceil(random() * 20), taken: day(-Math.ceil(random() * 300)) })),
  }; // prettier-ignore
}

async function fill(client) {
  const partners = JSON.stringify(Array.from({ length: count }, (_, index) => partner(index)));
  const rows = `jsonb_to_recordset($1::jsonb) AS r ("partnerId" uuid, "placeId" uuid, organisation text, country text, regions text[], languages text[], status text, specialisations text[], outcome float8, hours integer, child boolean, services jsonb)`;
  await client.query(
    `INSERT INTO partner (partner_id, organisation, name, status, vetting_expires_on, registration_expires_on, code_of_conduct_on, data_protection_until, conflict_declared_on, languages, specialisations, outcome_score, answer_hours, child_licensed, child_policy, child_staff_vetted, created_at, updated_at)
     SELECT "partnerId", organisation, organisation, status, $2, $2, $3, $2, $3, languages, specialisations, outcome, hours, child, child, child, now(), now() FROM ${rows}`,
    [partners, day(900), today],
  );
  await client.query(
    `INSERT INTO partner_place (partner_place_id, partner_id, country, regions, premises, label) SELECT "placeId", "partnerId", country, regions, ARRAY['town'], 'House' FROM ${rows}`,
    [partners],
  );
  await client.query(
    `INSERT INTO partner_service (partner_service_id, partner_id, partner_place_id, code, places, capacity_confirmed_at, last_taken_at)
     SELECT s."serviceId", "partnerId", "placeId", s.code, s.places, now(), s.taken FROM ${rows}, jsonb_to_recordset(r.services) AS s ("serviceId" uuid, code text, places integer, taken date)`,
    [partners],
  );
  await client.query(
    `INSERT INTO capacity_month (partner_service_id, month, free, held) SELECT partner_service_id, date_trunc('month', $1::date) + n * interval '1 month', array_fill(places - 1, ARRAY[31]), array_fill(1, ARRAY[31])
     FROM partner_service, generate_series(0, 3) AS n`,
    [today],
  );
  await client.query('VACUUM ANALYZE');
}

function need() {
  const wanted = SERVICE_CODES.filter((code) => code !== 'SV-22' && code !== 'SV-25' && random() < 0.5);
  return {
    ...DESTINATION, window: { earliest: day(30), latest: day(32) }, services: wanted.map((code) => ({ code, reasons: [] })), heads: { persons: 1, children: 0, adults: 1 },
    ageBand: 'adult', gender: 'feminine', companionGenders: [], languages: ['ro'], childCapable: random() < 0.3, accessibility: [], excludedPlaces: [], monitoringDeclined: false,
  }; // prettier-ignore
}

const folder = mkdtempSync(join(tmpdir(), 'bench-matching-'));
const server = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), durable: false });
try {
  const passwords = Object.fromEntries(DATABASE_ROLES.map((role) => [role, newPassword()]));
  await provision({ DATABASE_URL: server.url, DATABASE_PASSWORDS: JSON.stringify(passwords) });
  const owner = new pg.Client({ connectionString: databaseUrl(server.url, 'safeguard_reintegration_partner') });
  await owner.connect();
  await fill(owner);
  const role = 'reintegration_partner_app';
  const client = new pg.Client({ connectionString: databaseUrl(server.url, 'safeguard_reintegration_partner', role, passwords[role]) });
  await client.connect();
  await client.query("SELECT set_config('app.organisation', 'system', false), set_config('app.roles', 'system', false)");
  const statements = new Map();
  const tx = {
    query: async (sql, values) => {
      statements.set(sql, values);
      return (await client.query({ name: String([...statements.keys()].indexOf(sql)), text: sql, values })).rows;
    },
  };
  const directory = new PartnerDirectory({ now: () => new Date() });
  const catalogue = new CatalogueService();
  const began = performance.now();
  await directory.refresh(tx, [DESTINATION]);
  console.log(
    `${String(count)} partners, ${String([...directory.at('MD')].length)} in the country; directory read in ${(performance.now() - began).toFixed(0)} ms`,
  );

  // Time that the directory sees: a second later for each request that is to read places anew.
  const clock = performance.now.bind(performance);
  let later = 0;
  performance.now = () => clock() + later;
  const sizes = new Map();
  for (const [name, samples, step] of [
    ['warm-up', 300, 0],
    ['places read within the last second', cases, 0],
    ['places read anew for each request', Math.ceil(cases / 10), 2_000],
  ]) {
    // prettier-ignore
    const each = [];
    for (let index = 0; index < samples; index += 1) {
      later += step;
      const wanted = need();
      const at = clock();
      await directory.refresh(tx, [DESTINATION]);
      const termsOf = (code) => catalogue.terms(code, wanted.heads);
      const { asked } = matchPartners(wanted, wanted.services.map(({ code }) => code), directory.at('MD'), { today, atOnce: 3, notAgain: new Set(), termsOf }); // prettier-ignore
      each.push(clock() - at);
      if (step === 0) sizes.set(asked.length, (sizes.get(asked.length) ?? 0) + 1);
    }
    each.sort((a, b) => a - b);
    const quantile = (q) => each[Math.min(samples - 1, Math.floor(q * samples))].toFixed(2).padStart(7);
    if (name !== 'warm-up') console.log(`  ${name.padEnd(40)} p50 ${quantile(0.5)} ms  p99 ${quantile(0.99)} ms  most ${quantile(1)} ms`);
  }
  console.log(`  partners asked for a case: ${[...sizes].sort(([a], [b]) => a - b).map(([size, times]) => `${String(size)} in ${String(times)}`).join(', ')}`); // prettier-ignore
  for (const [sql, values] of statements) {
    if (/FROM partner p JOIN|FROM partner_service WHERE \$1/.test(sql)) continue; // the whole directory, at the start only
    const plan = await client.query(`EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, BUFFERS) ${sql}`, values);
    console.log(`\n${sql.replace(/\s+/g, ' ').slice(0, 110)}…\n${plan.rows.map((row) => row['QUERY PLAN']).join('\n')}`);
  }
  await Promise.all([client.end(), owner.end()]);
} finally {
  await server.stop();
  rmSync(folder, { recursive: true, force: true });
}
