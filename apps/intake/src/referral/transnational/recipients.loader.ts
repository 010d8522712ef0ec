import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isCountryCode } from '@safeguard/contracts';
import { checkedYaml } from '../mechanism/checked-yaml.js';
import type { Fault } from '../mechanism/checked-yaml.js';
import { textOf } from '../mechanism/installation.loader.js';
import type { Recipient } from './recipient.js';

function faultsOf(recipient: Recipient, index: number, all: readonly Recipient[]): Fault[] {
  const at = (field: string, cause: string): Fault => ({ path: ['recipients', index, field], cause });
  const repeated = (['id', 'signingKey'] as const).filter((field) =>
    all.slice(0, index).some((earlier) => earlier[field] === recipient[field]),
  );
  return [
    ...(isCountryCode(recipient.country) ? [] : [at('country', 'must be an ISO 3166-1 alpha-2 code, such as MD')]),
    ...repeated.map((field) => at(field, 'is used by an earlier recipient')),
  ];
}

/** Reads `recipients.yaml`. Returns no recipients if the file is missing. Throws `FaultyFile`. */
export async function loadRecipients(folder: string | undefined): Promise<readonly Recipient[]> {
  const file = join(folder ?? '', 'recipients.yaml');
  if (folder === undefined || !existsSync(file)) return [];
  const { content, refuse } = checkedYaml<{ recipients: Recipient[] }>(file, await textOf(file), 'recipients.schema.json');
  refuse(content.recipients.flatMap(faultsOf));
  return content.recipients;
}
