/**
 * `npm run bench:audit`: what the audit log costs and how fast it answers, on a PostgreSQL of its own with durable commits.
 *
 * First acts with and without the log, in turns, on eight connections, as fast as they can: a bare one (an act, an outbox row, an
 * audit entry: less than any act of ours does) and a small one (it locks its case, reads three times, derives the state). No
 * HTTP, token or rule is in either. Without: the entry is inserted and that is all. With: the table queues it, and every
 * second the sequencer numbers, hashes and signs what has come. Counted are acts a second, and the processor time of an act in
 * this process and PostgreSQL together, which a busy machine leaves alone. Then a log of AUDIT_LEAVES entries: proofs and consistency proofs
 * between random sizes, through the service's own code, each checked.
 *
 * Last whole cases and the lightest of all acts through the mesh, in turns with the log and without any of it, entries included.
 *
 * AUDIT_LEAVES (10000000), AUDIT_SECONDS (8) of each turn, AUDIT_TURNS (3), AUDIT_CASES (500) of each turn, AUDIT_ONLY=acts|log|cases.
 */
import { generateKeyPairSync, randomInt } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import 'reflect-metadata';
import { DataSource } from 'typeorm';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { compareCases } from './audited-cases.mjs';
import { cpuSeconds } from './cpu.mjs';

const DIST = fileURLToPath(new URL('../../dist/libs/', import.meta.url));
const load = (file) => import(`${DIST}${file}`);
const { migrate, readSchema, recordAudit, Transactions } = await load('persistence/src/index.js');
const { SERVICE_POOL_OPTIONS } = await load('persistence/src/preparing-client.js');
const { AUDIT_SQL } = await load('audit/src/index.js');
const { AuditLogService } = await load('audit/src/log/audit-log.service.js');
const { Frontier } = await load('audit/src/log/frontier.js');
const { readLogKeys } = await load('audit/src/log/log-keys.js');
const { Sequencer } = await load('audit/src/log/sequencer.service.js');
const { leafHash } = await load('audit/src/merkle/hash.js');
const { includes, isConsistent } = await load('audit/src/merkle/proof.js');
const { checkpointText, parseCheckpoint } = await load('audit/src/note/checkpoint.js');
const { parseNote, signText, writeNote } = await load('audit/src/note/note.js');
const { parseTlogProof } = await load('audit/src/note/tlog-proof.js');

const leaves = Number(process.env.AUDIT_LEAVES ?? 10_000_000);
const seconds = Number(process.env.AUDIT_SECONDS ?? 8);
const turns = Number(process.env.AUDIT_TURNS ?? 3);
const cases = Number(process.env.AUDIT_CASES ?? 500);
const isAsked = (part) => (process.env.AUDIT_ONLY ?? part) === part;
const CONNECTIONS = 8;
const CASES = 5_000;
const WARM_UPS = 1_000;
const ROLE = 'audit_bench';
const OFFICER = { organisation: 'authority-north', userId: 'https://issuer.example|olga', roles: ['officer'] };
const AUDITOR = { organisation: 'audit-office', userId: 'https://issuer.example|ada', roles: ['auditor'] };

/** PostgreSQL is a child of this process. */
const ROOTS = { all: process.pid };

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
const quantile = (values, share) => values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))];
const ms = (value) => `${value.toFixed(2)} ms`;
const spread = (values) =>
  `p50 ${ms(median(values))}, p95 ${ms(quantile(values, 0.95))}, p99 ${ms(quantile(values, 0.99))}, largest ${ms(Math.max(...values))}`;

/** What every act of intake does first: lock the case, read what is on record of it. */
async function standing(tx, caseId) {
  await tx.query('SELECT * FROM planned WHERE planned_id = $1 FOR UPDATE', [caseId]);
  for (let read = 0; read < 3; read += 1) await tx.query('SELECT * FROM act WHERE act_id <= $1 ORDER BY act_id DESC LIMIT 20', [caseId]);
}

const ACTS = `CREATE TABLE act (act_id bigserial PRIMARY KEY, case_ref uuid NOT NULL, kind text NOT NULL, payload jsonb NOT NULL);
      CREATE TABLE planned (planned_id int PRIMARY KEY, state text NOT NULL, version int NOT NULL DEFAULT 0);
      INSERT INTO planned SELECT g, 'under-review' FROM generate_series(1, ${CASES}) g;
      GRANT SELECT ON act TO ${ROLE}; GRANT SELECT, UPDATE ON planned TO ${ROLE};
      CREATE TABLE outbox (outbox_id bigserial PRIMARY KEY, body bytea NOT NULL);
      GRANT INSERT ON act, outbox, audit_entry TO ${ROLE}; GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO ${ROLE};`;
const WITH_LOG = `GRANT SELECT, INSERT ON audit_entry, audit_leaf, audit_tile, audit_checkpoint, audit_cosignature TO ${ROLE};
  GRANT SELECT, DELETE ON audit_pending TO ${ROLE};`;
const WITHOUT_LOG = 'DROP TRIGGER audit_entry_queued ON audit_entry';

async function database(server, name, password, withLog) {
  const url = (role) => {
    const at = new URL(server.url);
    at.pathname = `/${name}`;
    if (role !== undefined) [at.username, at.password] = [role, password];
    return at.toString();
  };
  const admin = await new DataSource({ type: 'postgres', url: server.url }).initialize();
  await admin.query(`CREATE DATABASE ${name}`);
  await admin.destroy();
  await migrate(url(), {
    ...readSchema({ folder: AUDIT_SQL, libraries: [], roles: [] }),
    dataMigrations: [{ name: 'migrations/bench.data.sql', sql: `${ACTS} ${withLog ? WITH_LOG : WITHOUT_LOG}` }],
  });
  const source = await new DataSource({
    type: 'postgres',
    url: url(ROLE),
    poolSize: CONNECTIONS + 2,
    extra: SERVICE_POOL_OPTIONS,
  }).initialize();
  return { url: url(), source, transactions: new Transactions(source) };
}

/** Acts a second while it lasts. */
async function act({ transactions }, body, isBare) {
  const until = performance.now() + seconds * 1_000;
  let acts = 0;
  const work = async () => {
    while (performance.now() < until) {
      await transactions.run(OFFICER, async (tx) => {
        const caseRef = '0198f3a2-0000-7000-8000-0000000000aa';
        const caseId = randomInt(1, CASES + 1);
        if (!isBare) await standing(tx, caseId);
        await tx.query('INSERT INTO act (case_ref, kind, payload) VALUES ($1, $2, $3)', [caseRef, 'decide', { outcome: 'refused' }]);
        if (!isBare) await tx.query('UPDATE planned SET state = $2, version = version + 1 WHERE planned_id = $1', [caseId, 'blocked']);
        await tx.query('INSERT INTO outbox (body) VALUES ($1)', [body]);
        const entry = {
          action: 'return.decide',
          caller: OFFICER,
          subject: caseRef,
          detail: { actId: caseRef, outcome: 'refused', revision: 3 },
        };
        await recordAudit(tx, entry, new Date());
      });
      acts += 1;
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, work));
  return acts / seconds;
}

/** Rate and processor time of one turn, whatever still has to be numbered included. */
async function turnOf(work) {
  const before = cpuSeconds(ROOTS).all;
  const rate = await work();
  return { rate, cpu: ((cpuSeconds(ROOTS).all - before) * 1_000) / (rate * seconds) };
}

async function compareActs(server, password, keys) {
  const [plain, logged] = [await database(server, 'without_log', password, false), await database(server, 'with_log', password, true)];
  const body = Buffer.alloc(600, 'x');
  const sequencer = new Sequencer(logged.transactions, keys);
  let running;
  const drain = async () => {
    while ((await sequencer.sequence()) > 0);
    running = undefined;
  };
  const sequence = () => (running ??= drain());
  for (const isBare of [true, false]) {
    const rates = { without: [], with: [] };
    for (let turn = 0; turn <= turns; turn += 1) {
      const without = await turnOf(() => act(plain, body, isBare));
      const withLog = await turnOf(async () => {
        const timer = setInterval(sequence, 1_000);
        const rate = await act(logged, body, isBare);
        clearInterval(timer);
        await running;
        await sequence();
        return rate;
      });
      if (turn === 0) continue; // warm-up
      rates.without.push(without);
      rates.with.push(withLog);
      const said = ({ rate, cpu }) => `${rate.toFixed(0)} acts/s (${cpu.toFixed(2)} ms of processor each)`;
      console.log(`  turn ${String(turn)}: ${said(without)} without the log, ${said(withLog)} with it`);
    }
    const medians = (of) => [median(rates.without.map(of)), median(rates.with.map(of))];
    const [[slower, faster], [less, more]] = [medians(({ rate }) => rate), medians(({ cpu }) => cpu)];
    console.log(
      `${isBare ? 'bare' : 'small'} acts: the log costs ${(100 * (1 - faster / slower)).toFixed(1)} % of the rate, ${(100 * (more / less - 1)).toFixed(1)} % more processor time, ${((more - less) * 1_000).toFixed(0)} µs an entry`,
    );
  }
  const { size } = parseCheckpoint(parseNote(await new AuditLogService(logged.transactions, keys, []).checkpoint(AUDITOR, false)).text);
  console.log(`${String(size)} entries numbered`);
  await Promise.all([plain.source.destroy(), logged.source.destroy()]);
}

const entryText = (index) => `{"entry":${String(index + 1)},"recordedAt":"2027-03-01T09:00:00.000000Z","action":"return.decide"}`;

/** The same leaves twice: as rows, made by the database, and as a tree, made here. */
async function fill({ url }, keys, sizes) {
  // As a restore writes them: without triggers, and two hundred thousand beside the next.
  const extra = { options: '-c session_replication_role=replica -c synchronous_commit=off' };
  const admin = await new DataSource({ type: 'postgres', url, poolSize: 4, extra }).initialize();
  let earlier = Promise.resolve();
  await admin.query("ALTER DATABASE big_log SET synchronous_commit = off; SET synchronous_commit = off; SET work_mem = '256MB'");
  const step = 200_000;
  const frontier = Frontier.of(0, []);
  const checkpoint = async (number) => {
    const [size, root] = [frontier.size, await frontier.root()];
    const text = checkpointText({ origin: keys.origin, size, root });
    const note = writeNote(text, [signText(text, keys.verifiers[0], keys.signing)]);
    await admin.query('INSERT INTO audit_checkpoint (number, size, root, note) VALUES ($1, $2, $3, $4)', [number, size, root, note]);
  };
  for (let from = 0, number = 1; from < leaves; from += step) {
    const to = Math.min(from + step, leaves);
    const rows = admin.query(
      `INSERT INTO audit_leaf (leaf_index, audit_entry_id, leaf_hash, entry)
       SELECT g, g + 1, sha256('\\x00'::bytea || e.bytes), e.bytes FROM generate_series($1::bigint, $2::bigint - 1) g,
         LATERAL (SELECT convert_to('{"entry":' || g + 1 || ',"recordedAt":"2027-03-01T09:00:00.000000Z","action":"return.decide"}', 'UTF8') AS bytes) e`,
      [from, to],
    );
    const tiles = [];
    for (let index = from; index < to; index += 1) {
      tiles.push(...frontier.append([leafHash(Buffer.from(entryText(index)))]));
      if (sizes.has(index + 1) || index + 1 === leaves) await checkpoint(number++);
    }
    await admin.query(
      `INSERT INTO audit_tile (level, tile_index, root, hashes, above) SELECT * FROM unnest($1::smallint[], $2::bigint[], $3::bytea[], $4::bytea[], $5::bytea[])`,
      [
        tiles.map((t) => t.level),
        tiles.map((t) => t.index),
        tiles.map((t) => t.root),
        tiles.map((t) => t.hashes),
        tiles.map((t) => t.above),
      ],
    );
    await earlier;
    earlier = rows;
  }
  await earlier;
  // Or the database is still busy with all that while proofs are asked for.
  await admin.query('VACUUM ANALYZE audit_leaf');
  await admin.query('VACUUM ANALYZE audit_tile');
  await admin.query('CHECKPOINT');
  const [{ bytes }] = await admin.query(
    "SELECT sum(pg_total_relation_size(t::regclass))::bigint AS bytes FROM unnest(ARRAY['audit_leaf', 'audit_tile']) t",
  );
  await admin.destroy();
  return Number(bytes);
}

async function answer(server, password, keys) {
  const big = await database(server, 'big_log', password, true);
  const sizes = new Set(Array.from({ length: 200 }, () => randomInt(1, leaves)));
  const began = performance.now();
  const bytes = await fill(big, keys, sizes);
  console.log(`a log of ${String(leaves)} entries, ${(bytes / 1e9).toFixed(2)} GB of leaves and tiles, filled in ${((performance.now() - began) / 1_000).toFixed(0)} s`); // prettier-ignore
  const service = new AuditLogService(big.transactions, keys, [], { now: () => new Date() });
  const asked = Array.from({ length: WARM_UPS + 1_000 }, () => randomInt(0, leaves));
  const admin = await new DataSource({ type: 'postgres', url: big.url }).initialize();
  await admin.query(`SET session_replication_role = replica`);
  await admin.query(
    `INSERT INTO audit_entry (audit_entry_id, recorded_at, action, actor, organisation, roles, subject, detail) OVERRIDING SYSTEM VALUE
     SELECT DISTINCT i + 1, now(), 'return.decide', 'a', 'o', '{}'::text[], 's', '{}'::jsonb FROM unnest($1::bigint[]) i`,
    [asked],
  );
  await admin.destroy();
  const headOf = (note) => parseCheckpoint(parseNote(note).text);
  for (const index of asked.slice(0, WARM_UPS)) await service.proof(AUDITOR, String(index + 1), undefined); // a service has run for a while
  const proofs = [];
  const used = [cpuSeconds(ROOTS).all];
  for (const index of asked.slice(WARM_UPS)) {
    const start = performance.now();
    const proof = parseTlogProof(await service.proof(AUDITOR, String(index + 1), undefined));
    proofs.push(performance.now() - start);
    const { size, root } = headOf(proof.note);
    if (!includes(root, size, index, Buffer.from(entryText(index)), proof.path))
      throw new Error(`the proof of ${String(index)} does not hold`);
  }
  used.push(cpuSeconds(ROOTS).all);
  const bare = [];
  for (const _ of proofs) {
    const start = performance.now();
    await big.transactions.run(AUDITOR, (tx) => tx.query('SELECT 1'));
    bare.push(performance.now() - start);
  }
  const heads = [];
  for (let page = { next: undefined }; page.next !== null;) {
    page = await service.checkpoints(AUDITOR, { limit: 200, ...(page.next === undefined ? {} : { cursor: page.next }) });
    heads.push(...page.items.map(({ note }) => headOf(note)));
  }
  const checks = [];
  used.push(cpuSeconds(ROOTS).all);
  for (let round = 0; round < 1_000; round += 1) {
    const [one, other] = [heads[randomInt(heads.length)], heads[randomInt(heads.length)]].toSorted((a, b) => a.size - b.size);
    const start = performance.now();
    const { hashes } = await service.consistency(AUDITOR, one.size, other.size);
    const holds = isConsistent(one, other, hashes.map((hash) => Buffer.from(hash, 'base64'))); // prettier-ignore
    checks.push(performance.now() - start);
    if (!holds) throw new Error(`${String(one.size)} and ${String(other.size)} do not go together`);
  }
  used.push(cpuSeconds(ROOTS).all);
  const say = (what, values, limit, processor) =>
    console.log(`${what}: ${spread(values)} (below ${limit} ms); ${ms(processor)} of processor each`);
  console.log(`a transaction that reads nothing, so the machine itself: ${spread(bare)}`);
  say('inclusion proof', proofs, 5, used[1] - used[0]); // a thousand: seconds are milliseconds each
  say('consistency of two checkpoints, proof and check', checks, 20, used[3] - used[2]);
  await big.source.destroy();
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-audit-'));
const keyFile = join(folder, 'audit.key');
writeFileSync(keyFile, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
const server = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), settings: { max_wal_size: '4GB' } });
try {
  const keys = readLogKeys(keyFile, 'bench.example/api/audit/bench');
  const password = newPassword();
  const admin = await new DataSource({ type: 'postgres', url: server.url }).initialize();
  await admin.query(`CREATE ROLE ${ROLE} LOGIN PASSWORD '${password}'`);
  await admin.destroy();
  if (isAsked('acts')) await compareActs(server, password, keys);
  if (isAsked('log')) await answer(server, password, keys);
  if (isAsked('cases')) await compareCases(server, folder, { cases, turns });
} finally {
  await server.stop();
  rmSync(folder, { recursive: true, force: true });
}
