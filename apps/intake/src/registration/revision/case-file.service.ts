import { Injectable } from '@nestjs/common';
import type { TraffickingPlace } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { BeforeCorrection } from '../../person/facts/same-person.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { loadCurrentCase, loadCurrentCases, encryptedPlaceReasons } from './current-case.queries.js';
import type { StoredCase } from './stored-case.js';
import { placesBesideInterviews } from './interview-places.queries.js';
import type { CaseFile } from './next-revision.js';
import type { PlaceOfRisk } from '../create/read-return.js';

export interface OpenedCase {
  readonly file: CaseFile;
  /** Undefined if the case has never had encrypted data. */
  readonly vault: CaseVault | undefined;
}

/** Loads and decrypts a case's record, as far as the caller may read it. */
@Injectable()
export class CaseFileService {
  constructor(private readonly vault: IdentityVault) {}

  async open(tx: Tx, returnId: string): Promise<OpenedCase | undefined> {
    const stored = await loadCurrentCase(tx, returnId);
    if (stored === undefined) return undefined;
    const vault = stored.isSealed ? await this.vault.openCase(returnId, identifiedPersonsIn(stored)) : undefined;
    return { file: fileOf(returnId, stored, vault), vault };
  }

  /** Whether the request gives a reason for a place of risk that is not on file, or whose stored key is lost. */
  async hasNewReason(tx: Tx, returnId: string, { vault }: OpenedCase, places: readonly PlaceOfRisk[] = []): Promise<boolean> {
    const stated = places.filter(({ reason }) => reason !== undefined);
    if (stated.length === 0) return false;
    const storedReasons = await encryptedPlaceReasons(tx, returnId);
    const isStored = ({ place, reason }: PlaceOfRisk): boolean =>
      storedReasons.some((each) => each.place === place && vault?.decrypt(`place-of-risk:${each.id}`, each.sealed) === reason);
    return unlessLost(() => stated.every(isStored)) !== true;
  }

  /** Decrypts several cases with one query and one key store lookup. Cases without a key are left out. */
  async openEncrypted(tx: Tx, returnIds: readonly string[]): Promise<Map<string, CaseFile>> {
    const opened = [...(await this.openAll(tx, returnIds))];
    return new Map(opened.flatMap(([id, { file, vault }]) => (vault === undefined ? [] : [[id, file] as const])));
  }

  /** Decrypts several cases with one query and one key store lookup. Cases without a key are included. */
  async openAll(tx: Tx, returnIds: readonly string[]): Promise<Map<string, OpenedCase>> {
    const stored = await loadCurrentCases(tx, returnIds);
    const vaults = await this.vault.openCases([...stored.keys()], (returnId) => identifiedPersonsIn(stored.get(returnId)));
    return new Map([...stored].map(([id, each]) => [id, { file: fileOf(id, each, vaults.get(id)), vault: vaults.get(id) }]));
  }
}

const identifiedPersonsIn = (stored: StoredCase | undefined): string[] => stored?.identities.map(({ personRef }) => personRef) ?? [];

function fileOf(returnId: string, stored: StoredCase, vault: CaseVault | undefined): CaseFile {
  const identities = new Map<string, Identity>();
  const beforeCorrection = new Map<string, BeforeCorrection>();
  for (const { personRef, sealed, firstNames, firstBirthDate, formerNumbers } of stored.identities) {
    // If a person's key was lost, their identity can be entered again as if they had never been named.
    if (vault?.hasKeyOf(personRef) !== true) continue;
    identities.set(personRef, vault.decrypt(`person:${personRef}`, sealed));
    beforeCorrection.set(personRef, {
      ...(firstNames && { names: vault.decrypt(`names:${personRef}`, firstNames) }),
      ...(firstBirthDate && { birthDate: vault.decrypt(`born:${personRef}`, firstBirthDate) }),
      ...(formerNumbers && { numbers: vault.decrypt(`numbers:${personRef}`, formerNumbers) }),
    });
  }
  const lost = new Set(identifiedPersonsIn(stored).filter((personRef) => !identities.has(personRef)));
  const { disclosure, identities: _sealed, isSealed: _isSealed, ...coded } = stored;
  const disclosures =
    disclosure === null || vault === undefined
      ? {}
      : vault.decrypt(`disclosure:${returnId}:${String(disclosure.revision)}`, disclosure.sealed);
  return { ...coded, disclosures, identities, beforeCorrection, lost };
}

/** The coded parts of these cases, by return id. Nothing is decrypted. */
export const codedCases = (tx: Tx, returnIds: readonly string[]): Promise<Map<string, StoredCase>> => loadCurrentCases(tx, returnIds);

/** Returns the places that a new interview keeps. With `author`, it replaces only the places of that user's interviews. */
export const placesKeptByInterview = (tx: Tx, returnId: string, author: string | null): Promise<TraffickingPlace[]> =>
  placesBesideInterviews(tx, returnId, author);
