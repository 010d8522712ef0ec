import { randomUUID } from 'node:crypto';
import { Browser, SoftwareAuthenticator } from '@safeguard/testing';
import { accept, form, passkeyChallengeOf } from '../e2e/invitations.js';

type Json = ReturnType<typeof JSON.parse>;

/** Somebody with a built-in account, who works through the gateway with a session cookie, as the console does. */
export class StaffMember {
  private constructor(
    private readonly address: string,
    private readonly browser: Browser,
    readonly me: Json,
  ) {}

  /** Accepts the invitation with a passkey, and signs in. */
  static async join(address: string, link: string, name: string): Promise<StaffMember> {
    const [browser, device] = [new Browser(), new SoftwareAuthenticator()];
    await accept(link, name, browser, device);
    const asked = await browser.navigate(`${address}/auth/sign-in?issuer=invited`);
    const { options, ceremony } = passkeyChallengeOf((await asked.response?.text()) ?? '');
    const answered = await browser.open(asked.url, form({ ceremony, answer: device.signIn(options, new URL(asked.url).origin) }));
    await browser.navigate(new URL(answered.headers.get('location') ?? '', asked.url).href, (url) => url === `${address}/`);
    const member = new StaffMember(address, browser, await (await browser.open(`${address}/auth/me`)).json());
    await member.get('alerts'); // Every screen of the console makes this request.
    return member;
  }

  /** Fails unless the request succeeds. A text is sent as CSV. */
  async send(method: string, path: string, body?: object | string, version?: number): Promise<Json> {
    const isCsv = typeof body === 'string';
    const response = await this.browser.open(`${this.address}/api/${path}`, {
      method,
      headers: {
        origin: this.address,
        'x-csrf-token': this.me.csrfToken,
        'idempotency-key': randomUUID(),
        ...(body === undefined ? {} : { 'content-type': isCsv ? 'text/csv' : 'application/json' }),
        ...(version === undefined ? {} : { 'if-match': `"${String(version)}"` }),
      },
      ...(body === undefined ? {} : { body: isCsv ? body : JSON.stringify(body) }),
    });
    if (!response.ok) throw new Error(`${method} ${path}: ${String(response.status)} ${await response.text()}`);
    return response.json();
  }

  get(path: string): Promise<Json> {
    return this.send('GET', path);
  }
}
