/** The format of a decision record, which intake writes and `return-safeguard verify` reads. See docs/concepts/decision-record.md. */
import { hash } from 'node:crypto';
import type { EvidenceRecord } from './vocabulary/evidence.js';

export const RECORD_FILES = {
  manifest: 'manifest.txt',
  document: 'document.html',
  documentParts: 'document.json',
  decision: 'decision.json',
  person: 'person.json',
  facts: 'facts.json',
  revision: 'revision.txt',
  rulebook: 'rulebook.json',
  country: 'country.json',
  review: 'review.json',
} as const;

export const entryFile = (entry: number): string => `audit/${String(entry)}.json`;
export const proofFile = (entry: number): string => `audit/${String(entry)}.tlog-proof`;

/** The files of a record, by path with forward slashes. */
export type RecordFiles = ReadonlyMap<string, Buffer>;

export const sha256 = (content: string | Buffer): string => hash('sha256', content);

/**
 * A value whose digest was logged with a signature. The salt comes from the case's key, so the log reveals nothing after an erasure.
 * Without a salt, the decision is from an earlier release, which logged no such digest.
 */
export interface Salted<T> {
  readonly salt?: string;
  readonly value: T;
}

export const saltedDigest = ({ salt, value }: Salted<unknown>): string => sha256(JSON.stringify([salt, value]));

/** A part of the decision document, as `document.json` lists it. Each part has its own readers and its own time of erasure. */
export type DocumentPart = { readonly partId: string; readonly digest: string } & (
  | { readonly status: 'readable'; readonly salt: string; readonly value: unknown }
  /** An `unused` part only hides from monitors that the document has no part on disclosures. */
  | { readonly status: 'withheld' | 'erased' | 'unreadable' | 'unused' }
);

export const partDigest = (partId: string, { salt, value }: Required<Salted<unknown>>): string =>
  sha256(JSON.stringify([partId, salt, value]));

/** The digest that is logged with the last signature. It can still be checked when some parts are erased or withheld. */
export const documentDigest = (parts: readonly Pick<DocumentPart, 'partId' | 'digest'>[]): string =>
  sha256(JSON.stringify(parts.map(({ partId, digest }) => [partId, digest])));

/** Returns the parts that `document.json` lists, or undefined if the record has no frozen document. */
export function documentPartsIn(files: RecordFiles): readonly DocumentPart[] | undefined {
  const listed = files.get(RECORD_FILES.documentParts);
  return listed && (JSON.parse(listed.toString()) as DocumentPart[]);
}

export interface Statement {
  readonly reasons: string;
  readonly answers: readonly { readonly code: string; readonly text: string }[];
}

/** A partner's confirmed support, without the partner's address or staff. */
export interface ConfirmedSupport {
  readonly organisation: string;
  readonly lead: boolean;
  readonly services: readonly string[];
  readonly coversFrom: string;
  readonly coversTo: string;
}

/** An evidence record that was on file at the signature. It names no issuer and no document. */
export type ListedEvidence = Pick<EvidenceRecord, 'kind' | 'outcome' | 'basis' | 'issuerRole' | 'validFrom' | 'validUntil'>;

export interface SignedAction {
  readonly actId: string;
  readonly kind: 'approve' | 'second-approve' | 'refuse' | 'lift';
  readonly account: string;
  readonly role: string;
  readonly signedAt: string;
  /** Set for a waiver. */
  readonly safeguard?: string;
  /** Absent if the statement is withheld or erased. */
  readonly statement?: Salted<Statement>;
  readonly isRetracted: boolean;
  /** Null if the log no longer holds the audit entry. */
  readonly auditEntry: number | null;
}

/** A part that is withheld from this reader. */
export type WithheldPart = 'identity' | 'reasons' | 'revision';
/** A part that was never recorded or no longer exists. */
export type AbsentPart = 'review' | 'identity' | 'reasons' | 'revision' | 'audit-entries' | 'digests' | 'document';

/** The content of `decision.json`. */
export interface RecordedDecision {
  readonly caseRef: string;
  readonly caseNumber: string;
  /** The case's authority at the time of the decision. */
  readonly authority: string;
  readonly outcome: 'approve' | 'refuse';
  readonly revision: number;
  readonly reviewId: string | null;
  readonly outcomeDigest: string | null;
  /** In the order of signing; the last one completed the decision. */
  readonly signatures: readonly SignedAction[];
  readonly waivers: readonly SignedAction[];
  /** The confirmed support at the time of the last signature. */
  readonly support: Salted<readonly ConfirmedSupport[]>;
  /** The evidence on file at the last signature. Absent if an earlier release recorded the decision, or if the case was erased. */
  readonly evidence?: Salted<readonly ListedEvidence[]>;
  /** The audit entry of the revision that was decided. */
  readonly revisionEntry: number | null;
  readonly download: { readonly at: string; readonly state: string; readonly revision: number };
  readonly withheld: readonly WithheldPart[];
  readonly absent: readonly AbsentPart[];
}

/** A difference between a record and what was signed or logged. */
export interface RecordFault {
  readonly file: string;
  readonly fault: string;
}

/** The parts of a record whose digest the audit log can hold. */
export type LoggedPart = 'outcome' | 'statement' | 'support' | 'evidence' | 'rulebook' | 'revision' | 'document';

/** What the audit log confirms about a record. */
export interface LogFindings {
  readonly faults: readonly RecordFault[];
  /** The parts whose digest is in a proven entry, and matches. */
  readonly confirmed: ReadonlySet<LoggedPart>;
  /** The witnesses that cosigned the checkpoint, out of those whose keys were supplied. */
  readonly witnesses: ReadonlyMap<string, Date>;
}
