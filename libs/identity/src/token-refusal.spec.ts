import type { Problem } from '@safeguard/platform';
import { testIssuer } from '@safeguard/testing';
import type { Forgery, TestIssuer } from '@safeguard/testing';
import { oidcIssuers, TokenVerifier } from './index.js';

let issuer: TestIssuer;
beforeAll(async () => {
  issuer = await testIssuer();
});
afterAll(() => issuer.close());

async function loggedFor(...forgeries: readonly Forgery[]): Promise<string[]> {
  const lines: string[] = [];
  const keep = (fields: object) => lines.push(JSON.stringify(fields));
  const settings = { organisations: ['authority-north'], claims: { roleNames: { officer: 'officer' } } };
  const verifier = new TokenVerifier(oidcIssuers(JSON.stringify(issuer.issuers.map((each) => ({ ...each, ...settings })))));
  Object.assign(verifier, { logger: { log: keep, warn: keep } });
  for (const forgery of forgeries) {
    const refusal = await verifier.verify(await issuer.forgedToken('olga.officer', forgery)).catch((error: unknown) => error);
    expect((refusal as Problem).toBody(undefined)).toEqual({
      type: '/problems/invalid-token',
      title: expect.any(String),
      status: 401,
      detail: 'A valid access token is needed.',
    });
  }
  return lines;
}

test.each<[Forgery, string]>([
  [{ claims: { aud: 'canary' } }, 'the claim aud does not name safeguard'],
  [{ claims: { iss: 'canary' } }, 'iss is not exactly an issuer in OIDC_ISSUERS'],
  [{ claims: { roles: ['canary'] } }, 'claims.roleNames'],
  [{ claims: { roles: 'canary' } }, 'the claim roles must be a list'],
  [{ without: ['roles'] }, 'the claim roles is missing'],
  [{ claims: { organisation: ['canary'] } }, 'the claim organisation must be one text'],
  [{ claims: { organisation: 'canary' } }, 'no organisation that this issuer may speak for'],
  [{ without: ['organisation'] }, 'the claim organisation is missing'],
  [{ without: ['sub'] }, 'the claim sub is missing'],
  [{ expiresIn: -60 }, 'has expired'],
  [{ notBeforeIn: 60 }, 'compare the clocks'],
  [{ signature: 'foreign-key' }, 'no key of the issuer verifies'],
])('the log names the cause of %j, and no value from the token', async (forgery, cause) => {
  const lines = await loggedFor(forgery);
  expect(lines).toEqual([expect.stringContaining(cause)]);
  expect(lines.join()).not.toMatch(/canary|olga/i);
});

test('a repeated cause of token refusal is logged once, and does not suppress another cause', async () => {
  expect(await loggedFor({ claims: { aud: 'a' } }, { claims: { aud: 'b' } }, { without: ['roles'] })).toHaveLength(2);
});
