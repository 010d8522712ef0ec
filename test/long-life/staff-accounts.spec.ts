import { join } from 'node:path';
import { AdjustableClock, Browser, testAuditKeyFile, testSignInIssuer } from '@safeguard/testing';
import { decodeJwt } from 'jose';
import type { Tokens } from '../../apps/issuer/test/issuer-world.js';
import { storeStaff } from '../compatibility/fixture-staff.js';
import { oneTimeCode, startIssuer } from '../compatibility/stored-issuer.js';
import { failedTasks, forgetFailedTasks, runEveryTask } from './background-work.js';

test('for three years of the issuer’s background tasks, staff keep their accounts and can sign in', async () => {
  forgetFailedTasks();
  const home = await testSignInIssuer();
  const data = {
    DATABASE_URL: home.database.url('issuer_app'),
    ISSUER_KEY_FILE: join(home.folder, 'issuer.key'),
    AUDIT_KEY_FILE: testAuditKeyFile(),
  };
  const { key, secret } = await storeStaff(data);
  const clock = new AdjustableClock();
  const world = await startIssuer(clock, data);
  try {
    for (const days of [1, 8, 31, 325, 365, 366]) {
      clock.advance({ days });
      await runEveryTask([world.issuer.app]);
      const browser = new Browser();
      const { page, verifier } = await world.beginSignIn(browser);
      const tokens = (await world.finishSignIn(browser, page.url, verifier, { key, code: oneTimeCode(secret, clock.now()) })) as Tokens;
      expect(decodeJwt(tokens.access_token)).toMatchObject({ name: 'Olive Officer', organisation: 'ministry', roles: ['officer'] });
    }
    expect(await failedTasks()).toEqual([]);
  } finally {
    await world.stop();
    await home.close();
  }
});
