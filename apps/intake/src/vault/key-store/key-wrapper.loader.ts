import { readFileSync } from 'node:fs';
import type { IntakeConfig } from '../../intake.config.js';
import type { KeyWrapper } from './key-wrapper.js';
import { LocalWrapper } from './local-wrapper.js';
import { TransitWrapper } from './transit-wrapper.client.js';

type Settings = Pick<
  IntakeConfig,
  'INTAKE_PERSON_KEY_FILE' | 'INTAKE_PERSON_KEYS' | 'INTAKE_TRANSIT_URL' | 'INTAKE_TRANSIT_KEY' | 'INTAKE_TRANSIT_TOKEN_FILE'
>;

function keyFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw new Error('INTAKE_PERSON_KEY_FILE cannot be read', { cause });
  }
}

/** Creates the wrapper for the configured source of key-encryption keys. A missing, duplicate or malformed source fails startup. */
export function keyWrapperOf(settings: Settings): KeyWrapper {
  const { INTAKE_PERSON_KEY_FILE: file, INTAKE_PERSON_KEYS: keys, INTAKE_TRANSIT_URL: url } = settings;
  const { INTAKE_TRANSIT_KEY: key, INTAKE_TRANSIT_TOKEN_FILE: tokenFile } = settings;
  if ([file, keys, url].filter((source) => source !== undefined).length !== 1)
    throw new Error('exactly one of INTAKE_PERSON_KEY_FILE, INTAKE_PERSON_KEYS and INTAKE_TRANSIT_URL must say where the keys are wrapped');
  if (url !== undefined) {
    if (key === undefined || tokenFile === undefined)
      throw new Error('INTAKE_TRANSIT_URL needs INTAKE_TRANSIT_KEY and INTAKE_TRANSIT_TOKEN_FILE');
    return new TransitWrapper({ url, key, tokenFile });
  }
  return new LocalWrapper(keys ?? keyFile(file ?? ''));
}
