import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { IdentityVault } from '../identity-vault/identity-vault.service.js';
import type { CaseVault } from '../identity-vault/identity-vault.service.js';
import type { Identity, PersonName } from '../person/identity.js';
import { loadCurrentCase } from './current-case.queries.js';
import type { CaseFile } from './next-revision.js';

export interface OpenedCase {
  readonly file: CaseFile;
  /** undefined where nothing of the case was ever sealed. */
  readonly vault: CaseVault | undefined;
}

/** Opens what is on record about a case as far as the caller may read it. */
@Injectable()
export class CaseFileService {
  constructor(private readonly vault: IdentityVault) {}

  async open(tx: Tx, returnId: string): Promise<OpenedCase | undefined> {
    const stored = await loadCurrentCase(tx, returnId);
    if (stored === undefined) return undefined;
    const named = stored.identities.map(({ personRef }) => personRef);
    const vault = stored.isSealed ? await this.vault.openCase(returnId, named) : undefined;
    const [identities, firstNames] = [new Map<string, Identity>(), new Map<string, readonly PersonName[]>()];
    for (const { personRef, sealed, first } of stored.identities) {
      // Whose key was lost is put on record anew, like somebody whom nobody has named yet.
      if (vault?.knows(personRef) !== true) continue;
      identities.set(personRef, vault.open(`person:${personRef}`, sealed));
      if (first !== null) firstNames.set(personRef, vault.open(`names:${personRef}`, first));
    }
    const lost = new Set(named.filter((personRef) => !identities.has(personRef)));
    const { disclosure, identities: _sealed, isSealed: _isSealed, ...coded } = stored;
    const disclosures =
      disclosure === null || vault === undefined
        ? {}
        : vault.open(`disclosure:${returnId}:${String(disclosure.revision)}`, disclosure.sealed);
    return { file: { ...coded, disclosures, identities, firstNames, lost }, vault };
  }
}
