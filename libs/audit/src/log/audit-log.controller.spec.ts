import { generateKeyPairSync } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { Module } from '@nestjs/common';
import { IdentityModule } from '@safeguard/identity';
import { encodeCursor, PersistenceModule } from '@safeguard/persistence';
import { createService } from '@safeguard/platform';
import { testAuditKeyFile, testIssuer } from '@safeguard/testing';
import type { TestIssuer, TestUser } from '@safeguard/testing';
import request from 'supertest';
import { TestAuditLog, ORIGIN } from '../../test/test-audit-log.js';
import { AuditLogModule, AuditLogWorker } from '../audit-log.module.js';
import { fromHttp } from '../verify/open-source.js';
import { TiledSource } from '../verify/tiled-source.js';
import { verifyLog } from '../verify/verify-log.js';
import { AuditLogConfig } from './audit-log.config.js';

const PREFIX = '/api/audit/notification';

describe('the audit log over HTTP', () => {
  let ground: TestAuditLog;
  let issuer: TestIssuer;
  let app: NestFastifyApplication;

  function serviceWith(settings: Partial<AuditLogConfig> = {}): Promise<NestFastifyApplication> {
    const config = Object.assign(new AuditLogConfig(), {
      AUDIT_KEY_FILE: testAuditKeyFile(),
      AUDIT_ORIGIN: ORIGIN.replace('/notification', ''),
      AUDIT_EVERY_MS: 0,
      ...settings,
    });
    @Module({
      imports: [
        PersistenceModule.forRoot({ url: ground.database.url('notification_app'), entities: [] }),
        IdentityModule.forRoot(issuer.issuers),
        AuditLogModule.forRoot({ service: 'notification', config }),
      ],
    })
    class LogOnly {}
    return createService({ name: 'log-only', module: LogOnly });
  }

  beforeAll(async () => {
    [ground, issuer] = await Promise.all([TestAuditLog.start(), testIssuer()]);
    app = await serviceWith();
    await app.listen(0, '127.0.0.1');
    await ground.record(600);
    await app.get(AuditLogWorker).runDue();
  });
  afterAll(async () => {
    await app.close();
    await issuer.close();
    await ground.stop();
  });

  const token = (role: 'auditor' | 'monitor' | 'officer' | 'operator'): Promise<string> =>
    issuer.token({ sub: role, organisation: 'audit-office', roles: [role] } satisfies TestUser);
  const get = async (path: string, role: 'auditor' | 'monitor' | 'officer' | 'operator' = 'auditor'): Promise<request.Response> =>
    request(app.getHttpServer())
      .get(`${PREFIX}/${path}`)
      .set('authorization', `Bearer ${await token(role)}`);

  test('refuses to start unless the key that signed the log is in the key file or is declared lost', async () => {
    const [wrong, rotated] = [`${testAuditKeyFile()}.wrong`, `${testAuditKeyFile()}.rotated`];
    const pem = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
    writeFileSync(wrong, pem);
    writeFileSync(rotated, pem + readFileSync(testAuditKeyFile(), 'utf8'));
    const id = ground.keys.verifiers[0].keyId.toString('hex');
    await expect(serviceWith({ AUDIT_KEY_FILE: wrong, AUDIT_LOST_KEYS: '00000000' })).rejects.toThrow(
      `lacks the key ${id} that last signed`,
    );
    for (const settings of [{ AUDIT_KEY_FILE: rotated }, { AUDIT_KEY_FILE: wrong, AUDIT_LOST_KEYS: `00000000 ${id}` }])
      await (await serviceWith(settings)).close();
  });

  test('serves checkpoints as text and tiles as bytes, at the specified paths', async () => {
    const checkpoint = await get('checkpoint');
    expect(checkpoint.headers['content-type']).toBe('text/plain; charset=utf-8');
    expect(checkpoint.text.split('\n').slice(0, 2)).toEqual([ORIGIN, '600']);
    const tile = await get('tile/0/000');
    expect(tile.headers['content-type']).toBe('application/octet-stream');
    expect((tile.body as Buffer).length).toBe(8_192);
    expect(((await get('tile/0/002.p/88')).body as Buffer).length).toBe(88 * 32);
    expect((await get('tile/entries/002.p/88')).status).toBe(200);
    for (const path of ['tile/0/002.p/89', 'tile/0/0', 'tile/', 'tile/entries/../0/000', 'proofs/x', 'proofs/99999999999999999999'])
      expect((await get(path)).status).toBe(404);
  });

  test('serves proofs and lists, and rejects invalid queries', async () => {
    expect((await get('proofs/17')).text.split('\n').slice(0, 2)).toEqual(['c2sp.org/tlog-proof@v1', 'index 16']);
    expect((await get('consistency?from=300')).body).toMatchObject({ from: 300, to: 600 });
    expect((await get('entries?limit=3&subject=a-case')).body).toMatchObject({ items: [{}, {}, {}] });
    for (const path of [
      'consistency',
      'consistency?from=0',
      'consistency?from=5&to=4',
      'entries?from=yesterday',
      'proofs/1?size=x',
      'entries?limit=0',
    ])
      expect((await get(path)).status).toBe(422);
  });

  test('denies officers, shows operators only checkpoints, and rejects a cosignature that no witness wrote', async () => {
    for (const path of ['checkpoint', 'checkpoints']) {
      expect((await get(path, 'officer')).status).toBe(403);
      expect((await get(path, 'operator')).status).toBe(200);
    }
    for (const role of ['officer', 'operator'] as const)
      for (const path of ['tile/0/000', 'proofs/1', 'consistency?from=1', 'entries']) expect((await get(path, role)).status).toBe(403);
    const posted = await request(app.getHttpServer())
      .post(`${PREFIX}/checkpoints/600/cosignatures`)
      .set('authorization', `Bearer ${await token('monitor')}`)
      .send({ line: '— witness.example AAAAAAAAAAAA' });
    expect([posted.status, posted.body]).toEqual([422, expect.objectContaining({ type: '/problems/cosignature-refused' })]);
  });

  test('rejects an invalid checkpoint cursor instead of returning the first page', async () => {
    expect((await get(`checkpoints?cursor=${encodeCursor(['x'])}`)).body).toMatchObject({ type: '/problems/bad-cursor' });
  });

  test('lets a monitor verify the whole log over HTTP', async () => {
    const source = new TiledSource(fromHttp(`${await app.getUrl()}${PREFIX}`, await token('monitor')));
    const findings: unknown[] = [];
    const verified = await verifyLog(source, { log: ground.keys.verifiers, witnesses: [] }, [], (finding) => findings.push(finding));
    expect([verified, findings]).toEqual([{ size: 600, checkpoints: 1, findings: 0, withheld: 0, cosigned: new Map() }, []]);
  });
});
