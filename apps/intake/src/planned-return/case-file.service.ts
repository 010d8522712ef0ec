import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import type { BeforeCorrection } from '../facts/same-person.js';
import { IdentityVault } from '../identity-vault/identity-vault.service.js';
import type { CaseVault } from '../identity-vault/identity-vault.service.js';
import type { Identity } from '../person/identity.js';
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
    const [identities, beforeCorrection] = [new Map<string, Identity>(), new Map<string, BeforeCorrection>()];
    for (const { personRef, sealed, firstNames, formerNumbers } of stored.identities) {
      // Whose key was lost is put on record anew, like somebody whom nobody has named yet.
      if (vault?.knows(personRef) !== true) continue;
      identities.set(personRef, vault.open(`person:${personRef}`, sealed));
      beforeCorrection.set(personRef, {
        ...(firstNames && { names: vault.open(`names:${personRef}`, firstNames) }),
        ...(formerNumbers && { numbers: vault.open(`numbers:${personRef}`, formerNumbers) }),
      });
    }
    const lost = new Set(named.filter((personRef) => !identities.has(personRef)));
    const { disclosure, identities: _sealed, isSealed: _isSealed, ...coded } = stored;
    const disclosures =
      disclosure === null || vault === undefined
        ? {}
        : vault.open(`disclosure:${returnId}:${String(disclosure.revision)}`, disclosure.sealed);
    return { file: { ...coded, disclosures, identities, beforeCorrection, lost }, vault };
  }
}
