import { readFileSync } from 'node:fs';
import type { EvidenceFileConfig } from './evidence-file.config.js';
import { FileStore } from './file-store.js';
import { FolderStore } from './folder.store.js';
import { S3Store } from './s3.store.js';

export function storeOf(config: EvidenceFileConfig): FileStore {
  const { INTAKE_FILES_S3_URL: url, INTAKE_FILES_S3_REGION: region, INTAKE_FILES_S3_KEY_FILE: keyFile } = config;
  if (url === undefined) return new FolderStore(config.INTAKE_FILES_FOLDER ?? '/nowhere');
  const [accessKeyId, secretAccessKey] = keyFile === undefined ? [] : readFileSync(keyFile, 'utf8').split(/\s+/);
  if (accessKeyId === undefined || !secretAccessKey)
    throw new Error('INTAKE_FILES_S3_KEY_FILE must hold the access key and its secret, one a line');
  return new S3Store({ url, region, accessKeyId, secretAccessKey });
}
