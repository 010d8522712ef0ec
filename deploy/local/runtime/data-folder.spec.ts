import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  clearDataFolder,
  dataLayout,
  makeDataFolder,
  refuseForgottenSettings,
  refuseMovedFolder,
  rememberSettings,
} from './data-folder.mjs';

describe('a data folder that was used with the operator’s own issuers and servers', () => {
  const layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-settings-')) });
  const operatorSettings = { OIDC_ISSUERS: '[]', DATABASE_URL: 'postgres://127.0.0.1:1/x', AMQP_URL: 'amqp://127.0.0.1:1' };
  beforeEach(() => {
    makeDataFolder(layout);
    rememberSettings(layout, operatorSettings);
  });
  afterAll(() => {
    rmSync(layout.root, { recursive: true });
  });

  test('refuses to start in demonstration mode, where anybody can be a monitor, from a shell without those settings', () => {
    const { status, stdout } = spawnSync(process.execPath, ['deploy/local/start.mjs'], {
      env: { ...operatorSettings, OIDC_ISSUERS: '', SAFEGUARD_DATA: layout.root },
      encoding: 'utf8',
    });
    expect([status, stdout]).toEqual([1, expect.stringContaining('was last started with OIDC_ISSUERS, ')]);
  });

  test('cannot be reset from a shell without those settings, which would delete the keys but not the data', () => {
    const { status, stdout } = spawnSync(process.execPath, ['deploy/local/start.mjs', '--reset', '--yes'], {
      env: { SAFEGUARD_DATA: layout.root },
      encoding: 'utf8',
      timeout: 30_000, // A start that succeeded would never return.
    });
    expect([status, stdout]).toEqual([1, expect.stringContaining('was last started with OIDC_ISSUERS, DATABASE_URL')]);
  });

  test('refuses to start with a damaged password file, and says what to do', () => {
    writeFileSync(layout.passwordsFile, '{"postgres": secret');
    expect(() => refuseForgottenSettings(layout, {})).toThrow(/passwords\.json is damaged\. Restore/);
    clearDataFolder(layout);
  });

  test('refuses to start in demonstration mode after a restore on another machine', () => {
    const restored = dataLayout({ SAFEGUARD_DATA: join(layout.root, 'elsewhere') });
    makeDataFolder(restored);
    copyFileSync(layout.passwordsFile, restored.passwordsFile);
    expect(() => refuseForgottenSettings(restored, {})).toThrow('OIDC_ISSUERS');
  });

  test('refuses to start in demonstration mode after an upgrade from a version that kept setting names in a separate file', () => {
    clearDataFolder(layout);
    writeFileSync(join(layout.root, 'started-with'), 'OIDC_ISSUERS\n');
    expect(() => refuseForgottenSettings(layout, {})).toThrow('OIDC_ISSUERS');
  });

  test('refuses an environment secret that would be ignored, and says where the secret in use is stored', () => {
    const { status, stdout } = spawnSync(process.execPath, ['deploy/local/start.mjs'], {
      env: { NOTIFICATION_KEYS: 'not-to-be-shown', ISSUER_KEY_FILE: 'mine.key', SAFEGUARD_DATA: layout.root },
      encoding: 'utf8',
    });
    expect([status, stdout]).toEqual([1, expect.stringMatching(/Unset NOTIFICATION_KEYS.*passwords\.json.*Unset ISSUER_KEY_FILE/s)]);
    expect(stdout).not.toContain('not-to-be-shown');
  });

  test('requires the settings for those issuers and servers until its data is cleared', () => {
    refuseForgottenSettings(layout, operatorSettings);
    for (const name of Object.keys(operatorSettings))
      expect(() => refuseForgottenSettings(layout, { ...operatorSettings, [name]: '' })).toThrow(name);
    clearDataFolder(layout);
    refuseForgottenSettings(layout, {});
  });
});

test('a first start on a full disk leaves no empty key, and an existing empty key is reported, not replaced', () => {
  const layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-keys-')) });
  makeDataFolder(layout);
  const code = "import('./deploy/local/runtime/data-folder.mjs').then(({ secretsOf, dataLayout }) => secretsOf(dataLayout()))";
  const options = { env: { SAFEGUARD_DATA: layout.root }, encoding: 'utf8' } as const;
  const complaintWith = (blocks: number) =>
    spawnSync('/bin/sh', ['-c', `ulimit -f ${blocks}; exec "$0" -e "$1"`, process.execPath, code], options).stderr;
  expect(complaintWith(0)).toContain('EFBIG');
  expect(readdirSync(join(layout.root, 'secrets'))).toEqual([]);
  expect(complaintWith(100)).toBe('');
  writeFileSync(join(layout.root, 'secrets/intake-person.key'), '');
  expect(complaintWith(100)).toContain('intake-person.key is empty');
  rmSync(layout.root, { recursive: true });
});

test('a moved data folder reports where its queues were created, instead of hanging at start', () => {
  const layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-moved-')) });
  const queues = 'rabbitmq/mnesia/rabbit@localhost/quorum/rabbit@localhost';
  mkdirSync(join(layout.root, queues, 'QUEUE'), { recursive: true });
  const startMadeIn =
    (root: string, env = {}) =>
    () => {
      writeFileSync(join(layout.root, queues, 'QUEUE/config'), `#{data_dir =>\n    "${root}/${queues}"}`);
      refuseMovedFolder(layout, env);
    };
  expect(startMadeIn(layout.root)).not.toThrow();
  expect(startMadeIn('/former/place')).toThrow('was made at /former/place,');
  expect(startMadeIn('/former/place', { AMQP_URL: 'amqp://127.0.0.1:1' })).not.toThrow();
  rmSync(layout.root, { recursive: true });
});
