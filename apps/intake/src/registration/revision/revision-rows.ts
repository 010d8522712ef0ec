import { randomUUID } from 'node:crypto';
import type { ServiceCode, TravelWindow } from '@safeguard/contracts';
import { issuerIdentity } from '../evidence/issuer-identity.js';
import type { EvidenceInput } from '../evidence/read-evidence.js';
import { base64 } from '../../vault/identity-vault/case-seal.js';
import type { CaseSeal } from '../../vault/identity-vault/case-seal.js';
import type { PreparedRevision } from './prepare-revision.js';

/** A row by column names, bytes as base64. */
export type Row = Readonly<Record<string, unknown>>;

/** Which return and revision a row belongs to, and the act that brought it. */
export interface OfRevision {
  readonly returnId: string;
  readonly revision: number;
  readonly actId: string;
  readonly at: Date;
}

export interface RevisionContents {
  readonly prepared: PreparedRevision;
  readonly travelWindow: TravelWindow | null;
  readonly addedServices: readonly ServiceCode[];
  readonly excludedPlaces: readonly string[];
  readonly additive: boolean;
}

const knownText = (value: unknown): string | null => (typeof value === 'string' && value !== 'unknown' ? value : null);

export function revisionRow(of: OfRevision, contents: RevisionContents): Row {
  const { facts, persons, evidenceEnds } = contents.prepared;
  return {
    return_id: of.returnId,
    revision: of.revision,
    facts,
    persons,
    destination_country: knownText(facts.destinationCountry),
    destination_region: knownText(facts.destinationRegion),
    window_earliest: contents.travelWindow?.earliest ?? null,
    window_latest: contents.travelWindow?.latest ?? null,
    added_services: contents.addedServices,
    excluded_places: contents.excludedPlaces,
    additive: contents.additive,
    evidence_ends: evidenceEnds,
    salt: randomUUID(),
    recorded_at: of.at,
    act_id: of.actId,
  };
}

/** Whose account records evidence, and how its issuer is kept. */
export interface Recorder {
  readonly userId: string;
  readonly seal: CaseSeal | undefined;
  /** Keyed commitment: the same issuer is seen again, nobody sees which. */
  readonly markOf: (issuer: string) => string;
}

/** Who issued it by name is a third person's data, and the number of a paper may hold a name: sealed with the case. `issuerUser`: the account, where it is the issuer's own. */
export function evidenceRow(of: OfRevision, evidenceId: string, record: EvidenceInput, by: Recorder): Row {
  const { issuer, document } = record;
  const { seal, userId, markOf } = by;
  return {
    return_id: of.returnId,
    evidence_id: evidenceId,
    revision: of.revision,
    kind: record.kind,
    outcome: record.outcome,
    basis: record.basis,
    issuer_role: record.issuerRole,
    // Left out of the JSON where there is nothing to say: most records are many and short.
    issuer: issuer === undefined || seal === undefined ? undefined : base64(seal.seal(`issuer:${evidenceId}`, issuer)),
    issuer_mark: issuer === undefined ? undefined : markOf(issuerIdentity(issuer)),
    issuer_partner_id: issuer?.partnerId,
    issuer_user: record.basis === 'issued' ? userId : undefined,
    valid_from: record.validFrom,
    valid_until: record.validUntil ?? undefined,
    safeguards: record.safeguards,
    persons: record.persons,
    document: document === undefined || seal === undefined ? undefined : base64(seal.seal(`act:${evidenceId}`, { document })),
    act_id: of.actId,
  };
}

/** F-PR-04 and F-PR-05, where anything was disclosed or a disclosure was taken back. */
export function disclosureRow(of: OfRevision, disclosures: PreparedRevision['disclosures'], seal: CaseSeal): Row {
  const place = `disclosure:${of.returnId}:${String(of.revision)}` as const;
  return { return_id: of.returnId, revision: of.revision, sealed: base64(seal.seal(place, disclosures)) };
}
