import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { recordAudit } from '@safeguard/persistence';
import { AdjustableClock } from '@safeguard/testing';
import { AUDITOR, TestAuditLog } from '../../test/test-audit-log.js';
import { DatabaseSource } from '../verify/database-source.js';
import { exportLog } from '../verify/export-log.js';
import type { LogSource } from '../verify/log-source.js';
import { openSource } from '../verify/open-source.js';
import { TiledSource } from '../verify/tiled-source.js';
import { verifyLog } from '../verify/verify-log.js';
import { AuditLogService } from './audit-log.service.js';

const BODY = { organisation: 'monitor-rapporteur', userId: 'issuer|mona', roles: ['monitor'] };
const OTHERS = [AUDITOR, { ...BODY, organisation: 'monitor-ombudsman' }, { ...BODY, roles: ['auditor'] }];

let log: TestAuditLog;
let service: AuditLogService;
beforeAll(async () => {
  log = await TestAuditLog.start();
  await log.rows('ALTER TABLE audit_entry ENABLE ROW LEVEL SECURITY; CREATE POLICY everybody ON audit_entry USING (true)');
  const entries = [
    { action: 'complaint.read', subject: 'secret', detail: {} },
    { action: 'alert.acknowledge', subject: 'secret', detail: { alertId: 'a', code: 'AL-59' } },
    { action: 'alert.acknowledge', subject: 'secret', detail: { alertId: 'b', code: 'AL-60' } },
    { action: 'alert.acknowledge', subject: 'open', detail: { alertId: 'c', code: 'AL-07' } },
  ].map((entry) => ({ ...entry, caller: BODY }));
  await log.transactions.run(BODY, (tx) => recordAudit(tx, entries, new Date(log.at)));
  await log.sequence();
  service = new AuditLogService(log.transactions, log.keys, [], new AdjustableClock());
});
afterAll(() => log.stop());

const servedTo = (caller: typeof BODY) =>
  new TiledSource(async (path) =>
    path === 'checkpoint' ? Buffer.from(await service.checkpoint(caller, false)) : service.tile(caller, path),
  );
async function verified(source: LogSource) {
  const { findings, withheld } = await verifyLog(source, { log: log.keys.verifiers, witnesses: [] }, [], () => undefined);
  await source.close();
  return { findings, withheld };
}

test('only the complaints body reads entries about complaints, and the log verifies for everybody', async () => {
  expect((await service.entries(BODY, {})).items).toHaveLength(4);
  expect(await verified(servedTo(BODY))).toEqual({ findings: 0, withheld: 0 });
  for (const caller of OTHERS) {
    expect((await service.entries(caller, {})).items).toMatchObject([{ subject: 'open' }]);
    await expect(service.proof(caller, '1', undefined)).rejects.toMatchObject({ status: 404 });
    expect((await service.tile(caller, 'tile/entries/000.p/4')).toString()).not.toContain('secret');
    expect(await verified(servedTo(caller))).toEqual({ findings: 0, withheld: 3 });
  }
  expect(await verified(await DatabaseSource.open(log.database.url('notification_app')))).toEqual({ findings: 0, withheld: 0 });
});

test('an export withholds the entries about complaints, and still verifies', async () => {
  for (const source of [await DatabaseSource.open(log.database.superUrl), servedTo(AUDITOR)]) {
    const folder = await mkdtemp(join(tmpdir(), 'audit-export-'));
    await exportLog(source, folder);
    await source.close();
    expect(await readFile(join(folder, 'tile/entries/000.p/4'), 'utf8')).not.toContain('secret');
    expect(await verified(await openSource({ folder }, undefined))).toEqual({ findings: 0, withheld: 3 });
    await rm(folder, { recursive: true });
  }
});

test.each([`UPDATE audit_entry SET actor = 'x' WHERE audit_entry_id = 1`, 'DELETE FROM audit_entry WHERE audit_entry_id = 2'])(
  'an auditor detects tampering with a withheld entry: %s',
  async (sql) => {
    const before = await verified(servedTo(AUDITOR));
    await log.rows(`SET session_replication_role = replica; ${sql}`);
    expect((await verified(servedTo(AUDITOR))).findings).toBeGreaterThan(before.findings);
  },
);
