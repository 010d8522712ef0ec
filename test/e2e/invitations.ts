import type { Browser, SoftwareAuthenticator } from '@safeguard/testing';
import type { TestSystem } from './test-system.js';

/** Extracts the passkey options and the ceremony from a page of the issuer. */
export const passkeyChallengeOf = (page: string): { options: never; ceremony: string } => {
  const options = (/data-options="([^"]*)"/.exec(page)?.[1] ?? '').replace(/&#(\d+);/g, (_, code: string) =>
    String.fromCharCode(Number(code)),
  );
  return { options: JSON.parse(options) as never, ceremony: /name="ceremony" value="([^"]*)"/.exec(page)?.[1] ?? '' };
};

export const form = (fields: Readonly<Record<string, string>>): RequestInit => ({ method: 'POST', body: new URLSearchParams(fields) });

/** Opens an invitation link and registers a passkey. Returns the page with the recovery codes. */
export async function accept(link: string, name: string, browser: Browser, device: SoftwareAuthenticator): Promise<string> {
  const { options, ceremony } = passkeyChallengeOf(await (await browser.open(link)).text());
  const accepted = await browser.open(link, form({ name, ceremony, answer: device.register(options, new URL(link).origin) }));
  if (accepted.status !== 200) throw new Error(`the invitation was answered with ${String(accepted.status)}`);
  return accepted.text();
}

/** Accepts the invitation that was e-mailed to this address. */
export async function join(
  system: TestSystem,
  { mail, name }: { readonly mail: string; readonly name: string },
  browser: Browser,
  device: SoftwareAuthenticator,
): Promise<void> {
  const link = /\S+\/invitation\/\S+/.exec(await system.mail.textTo(mail))?.[0] ?? '';
  await accept(link, name, browser, device);
}
