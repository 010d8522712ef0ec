import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clearDataFolder, dataLayout, refuseForgottenSettings, rememberSettings } from './data-folder.mjs';

describe('a data folder that ran with issuers and servers of yours', () => {
  const layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-settings-')) });
  const yours = { OIDC_ISSUERS: '[]', DATABASE_URL: 'postgres://127.0.0.1:1/x', AMQP_URL: 'amqp://127.0.0.1:1' };
  beforeEach(() => {
    rememberSettings(layout, yours);
  });
  afterAll(() => {
    rmSync(layout.root, { recursive: true });
  });

  test('does not become a demonstration, in which anybody is a monitor, by a start from another shell', () => {
    const { status, stdout } = spawnSync(process.execPath, ['deploy/local/start.mjs'], {
      env: { ...yours, OIDC_ISSUERS: '', SAFEGUARD_DATA: layout.root },
      encoding: 'utf8',
    });
    expect([status, stdout]).toEqual([1, expect.stringContaining('was last started with OIDC_ISSUERS, ')]);
  });

  test('misses each of them, until its data is cleared', () => {
    refuseForgottenSettings(layout, yours);
    for (const name of Object.keys(yours)) expect(() => refuseForgottenSettings(layout, { ...yours, [name]: '' })).toThrow(name);
    clearDataFolder(layout);
    refuseForgottenSettings(layout, {});
  });
});
