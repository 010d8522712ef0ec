/** For programs that talk to the mesh `npm start` runs: where it is, and tokens of its demo users. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataLayout } from './data-folder.mjs';
import { isAlive } from './processes.mjs';
import { asTyped } from './progress.mjs';

export class NoDemonstration extends Error {}

/** SAFEGUARD_URL and SAFEGUARD_ISSUER_URL name another one (Docker Compose); else the one of this data folder. */
export function runningMesh(env = process.env) {
  if (env.SAFEGUARD_URL && env.SAFEGUARD_ISSUER_URL) return { address: env.SAFEGUARD_URL, issuer: env.SAFEGUARD_ISSUER_URL };
  let holder;
  try {
    holder = JSON.parse(readFileSync(join(dataLayout(env).root, 'start.lock'), 'utf8'));
  } catch {
    // no lock, nothing runs
  }
  if (!holder || !isAlive(holder.pid)) throw new NoDemonstration(asTyped('Nothing is running here. In another terminal: npm start'));
  if (!holder.address) throw new NoDemonstration('The system is still starting; try again in a moment.');
  if (!holder.issuer)
    throw new NoDemonstration('The running system is a real installation, so demonstration users and their tokens are not available.');
  return { address: holder.address, issuer: holder.issuer };
}

export async function demoToken(issuer, user) {
  const response = await fetch(`${issuer}/token`, {
    method: 'POST',
    body: new URLSearchParams({ grant_type: 'urn:safeguard:demo-user', client_id: 'safeguard-cli', user }),
  });
  if (!response.ok) throw new Error(`No token for ${user}: ${response.status} ${await response.text()}`);
  return (await response.json()).access_token;
}

/** As a case system of yours would: client credentials, the client proven by a key instead of a secret. */
export async function machineToken(issuer, clientId, scope, env = process.env) {
  const oidc = await import('openid-client');
  const { importJWK } = await import('jose');
  const jwk = JSON.parse(readFileSync(join(dataLayout(env).secrets, 'demo-machine-key.json'), 'utf8'));
  const client = oidc.PrivateKeyJwt({ key: await importJWK(jwk, jwk.alg), kid: jwk.kid });
  const configuration = await oidc.discovery(new URL(issuer), clientId, undefined, client, { execute: [oidc.allowInsecureRequests] });
  return (await oidc.clientCredentialsGrant(configuration, { scope })).access_token;
}
