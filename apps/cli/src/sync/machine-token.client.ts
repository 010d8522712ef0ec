import { createPrivateKey } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { importPKCS8 } from 'jose';
import * as oidc from 'openid-client';
import { isLoopback, reasonOf } from '../network.js';

export interface MachineAccount {
  readonly issuer?: string;
  readonly clientId?: string;
  readonly keyFile?: string;
  readonly secretFile?: string;
  readonly scope: string;
}

/** Returns a currently valid bearer token. */
export type TokenSource = () => Promise<string>;

const RENEW_BEFORE_SECONDS = 30;

/** Requires https except on loopback, so that the file and the token never cross a network unencrypted. */
export function secureUrl(text: string, option: string): URL {
  const url = URL.parse(text);
  if (url === null || !(url.protocol === 'https:' || (url.protocol === 'http:' && isLoopback(url))))
    throw new Error(`${option} must be an https address, such as https://safeguard.example.`);
  return url;
}

async function authenticationOf({ keyFile, secretFile }: MachineAccount): Promise<oidc.ClientAuth> {
  if (secretFile !== undefined) return oidc.ClientSecretBasic((await readFile(secretFile, 'utf8')).trim());
  if (keyFile === undefined) throw new Error('Give the machine account’s --key-file or --secret-file.');
  const key = createPrivateKey(await readFile(keyFile));
  const pem = key.export({ type: 'pkcs8', format: 'pem' });
  return oidc.PrivateKeyJwt(await importPKCS8(pem, key.asymmetricKeyType === 'rsa' ? 'RS256' : 'ES256'));
}

/** Signs in with client credentials, and again before the token expires. */
export function machineTokens(account: MachineAccount): TokenSource {
  const { issuer, clientId, scope } = account;
  if (issuer === undefined || clientId === undefined)
    throw new Error('Give the machine account’s --issuer and --client-id, or put a token into SAFEGUARD_TOKEN.');
  const url = secureUrl(issuer, '--issuer');
  let granted: Awaited<ReturnType<typeof oidc.clientCredentialsGrant>> | undefined;
  const signIn = async (): Promise<NonNullable<typeof granted>> => {
    // oxlint-disable-next-line typescript/no-deprecated -- only for an issuer on this machine
    const execute = url.protocol === 'http:' ? [oidc.allowInsecureRequests] : [];
    return oidc.clientCredentialsGrant(await oidc.discovery(url, clientId, undefined, await authenticationOf(account), { execute }), {
      scope,
    });
  };
  return async () => {
    if (granted === undefined || (granted.expiresIn() ?? 0) < RENEW_BEFORE_SECONDS)
      granted = await signIn().catch((cause: unknown) => {
        throw new Error(`${clientId} could not sign in at ${url.origin}: ${reasonOf(cause)}. Check the client id and its key or secret.`);
      });
    return granted.access_token;
  };
}
