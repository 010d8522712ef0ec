import { Browser } from '@safeguard/testing';
import { timed } from './timed-api.js';
import type { Timings } from './timed-api.js';

/** These need a browser's cookies and must be called in order. */
export const SIGN_IN_OPERATIONS = ['GET /auth/sign-in', 'GET /auth/callback/{issuer}', 'GET /auth/me', 'GET /auth/step-up'] as const;

/** Signs an officer in as a browser does, and times the gateway's steps. */
export async function timeSignIn(address: string, timings: Timings): Promise<void> {
  const [start, callback, me, stepUp] = SIGN_IN_OPERATIONS;
  const browser = new Browser();
  const open = (name: string, url: string): Promise<string> =>
    timed(timings, name, async () => {
      const response = await browser.open(url);
      const text = await response.text();
      if (response.status >= 400) throw new Error(`${name} answered ${String(response.status)} ${text}`);
      return response.headers.get('location') ?? '';
    });

  const { url: form } = await browser.navigate(await open(start, `${address}/auth/sign-in?issuer=demonstration`));
  const chosen = await browser.open(form, { method: 'POST', body: new URLSearchParams({ user: 'olga.officer' }) });
  const isCallback = (url: string): boolean => url.startsWith(`${address}/auth/callback/`);
  const { url } = await browser.navigate(new URL(chosen.headers.get('location') ?? '', form).href, isCallback);
  await open(callback, url);
  await open(me, `${address}/auth/me`);
  await open(stepUp, `${address}/auth/step-up`);
}
