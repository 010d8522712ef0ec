import { existsSync } from 'node:fs';
import { isCountryCode } from '@safeguard/contracts';
import { checkedYaml, FaultyFile } from '../../referral/mechanism/checked-yaml.js';
import { textOf } from '../../referral/mechanism/installation.loader.js';
import { Contacts } from './contacts.js';
import type { AuthorityContacts, Helpline } from './contacts.js';

interface ContactsFile {
  readonly authorities?: Readonly<Record<string, AuthorityContacts>>;
  readonly helplines?: Readonly<Record<string, readonly Helpline[]>>;
}

/** Loads the contacts file. Throws `FaultyFile`, which names the line and the cause, if the file is invalid. */
export async function loadContacts(file: string | undefined): Promise<Contacts> {
  if (file === undefined) return new Contacts();
  if (!existsSync(file)) throw new FaultyFile(`${file} does not exist. Create it, or unset INTAKE_CONTACTS_FILE.`);
  const { content, refuse } = checkedYaml<ContactsFile>(file, await textOf(file), 'contacts.schema.json');
  const authorities = new Map(Object.entries(content.authorities ?? {}));
  const helplines = new Map(Object.entries(content.helplines ?? {}));
  refuse([
    ...[...authorities]
      .filter(([, { complaintsBody }]) => complaintsBody !== undefined && authorities.has(complaintsBody))
      .map(([authority]) => ({
        path: ['authorities', authority, 'complaintsBody'],
        cause: 'names an authority; name an independent monitor organisation',
      })),
    ...[...helplines.keys()]
      .filter((country) => !isCountryCode(country))
      .map((country) => ({ path: ['helplines', country], cause: 'must be an ISO 3166-1 alpha-2 code, such as MD' })),
  ]);
  return new Contacts(authorities, helplines);
}
