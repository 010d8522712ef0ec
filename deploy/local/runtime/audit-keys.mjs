/** The keys by which each service signs its audit log's checkpoints: one file a service, made once, never replaced. */
import { generateKeyPairSync } from 'node:crypto';
import { join } from 'node:path';
import { makeKey } from './atomic-file.mjs';

/** Services that keep an audit log. The gateway's key is made apart from theirs: who breaks in at the public door finds no other. */
export const LOGS = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer'];

export const auditKeyFile = (folder, service) => join(folder, `audit-${service}.key`);

export const auditKeyFiles = (folder) => LOGS.map((service) => auditKeyFile(folder, service));

/** Makes it when it is missing. */
export function makeAuditKey(file, mode = 0o600) {
  makeKey(file, () => generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }), mode);
}

export function makeAuditKeys(folder, mode) {
  for (const file of auditKeyFiles(folder)) makeAuditKey(file, mode);
}
