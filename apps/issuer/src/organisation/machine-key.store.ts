import { newId, writeAtomically } from '@safeguard/platform';
import { exportJWK, generateKeyPair } from 'jose';
import type { JWK } from 'jose';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';

async function newKey(): Promise<JWK> {
  const { privateKey } = await generateKeyPair('ES256', { extractable: true });
  return { ...(await exportJWK(privateKey)), kid: newId(), alg: 'ES256', use: 'sig' };
}

/** Loads the private key with which the demonstration's machine clients sign in, and creates it at the first start. */
export async function loadOrCreateKey(file: string | undefined): Promise<JWK> {
  if (file === undefined) return newKey();
  try {
    return JSON.parse(await readFile(file, 'utf8')) as JWK;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  const key = await newKey();
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeAtomically(file, JSON.stringify(key), { mode: 0o600 });
  return key;
}

export function publicPart({ d: _private, ...rest }: JWK): JWK {
  return rest;
}
