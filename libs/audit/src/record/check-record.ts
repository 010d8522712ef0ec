import { includes } from '../merkle/proof.js';
import { cosignerOf } from '../note/cosignature.js';
import { parseNote } from '../note/note.js';
import { parseTlogProof } from '../note/tlog-proof.js';
import type { VerifierKey } from '../note/verifier-key.js';
import { readSigned } from '../verify/check-checkpoint.js';
import { documentDigest, documentPartsIn, entryFile, proofFile, RECORD_FILES, saltedDigest, sha256 } from '@safeguard/contracts';
import type { LogFindings, LoggedPart, RecordedDecision, RecordFault, RecordFiles, Salted, SignedAction } from '@safeguard/contracts';

/** The members of an audit entry that a record's files are compared with. */
interface LoggedEntry {
  readonly actor: string;
  readonly subject: string;
  readonly recordedAt: string;
  readonly detail?: {
    readonly act?: string;
    readonly actId?: string;
    readonly revision?: number;
    readonly recorded?: string;
    readonly signed?: { readonly reviewId: string | null; readonly outcomeDigest: string | null };
    readonly digests?: Readonly<Partial<Record<LoggedPart, string>>>;
  };
}

/** The tolerated time difference between a signature's row and its audit entry, which take their times from two clocks. */
const CLOCK_TOLERANCE_MS = 300_000;

const DIFFERENCES: Readonly<Record<LoggedPart, string>> = {
  outcome: 'another outcome',
  statement: 'other reasons',
  support: 'other support',
  evidence: 'another evidence list',
  rulebook: 'another rulebook',
  revision: 'another revision',
  document: 'another document',
};

class LogCheck implements LogFindings {
  readonly faults: RecordFault[] = [];
  readonly confirmed = new Set<LoggedPart>();
  readonly witnesses = new Map<string, Date>();

  constructor(
    private readonly files: RecordFiles,
    private readonly decision: RecordedDecision,
    private readonly keys: readonly VerifierKey[],
  ) {}

  signature(action: SignedAction): void {
    const logged = this.proven(action.auditEntry);
    if (logged === undefined) return;
    const { act, actId, revision, signed, digests } = logged.detail ?? {};
    const isOnTime = Math.abs(Date.parse(logged.recordedAt) - Date.parse(action.signedAt)) <= CLOCK_TOLERANCE_MS;
    if (act !== action.kind || actId !== action.actId || logged.actor !== action.account || !isOnTime)
      this.fault(RECORD_FILES.decision, `names another signature than audit entry ${String(action.auditEntry)}`);
    if (action.kind === 'lift') return;
    if (revision !== this.decision.revision) this.fault(RECORD_FILES.decision, 'names another revision than was signed');
    if ((action.kind === 'refuse') !== (this.decision.outcome === 'refuse'))
      this.fault(RECORD_FILES.decision, 'names another outcome than was signed');
    this.compare('statement', digests?.statement, digestOf(action.statement), RECORD_FILES.decision);
    // Compares the review only for the last signature. The review can be renewed between signatures, and the record holds the last signed
    // review.
    if (action !== this.decision.signatures.at(-1)) return;
    const rulebook = this.files.get(RECORD_FILES.rulebook);
    this.compare('outcome', signed?.outcomeDigest ?? undefined, this.decision.outcomeDigest ?? undefined, RECORD_FILES.decision);
    this.compare('support', digests?.support, digestOf(this.decision.support), RECORD_FILES.decision);
    this.compare('evidence', digests?.evidence, digestOf(this.decision.evidence), RECORD_FILES.decision);
    const parts = documentPartsIn(this.files);
    if (parts !== undefined && digests?.document === undefined)
      this.fault(RECORD_FILES.documentParts, 'holds a document that was not signed');
    this.compare('document', digests?.document, parts && documentDigest(parts), RECORD_FILES.documentParts);
    this.compare('rulebook', digests?.rulebook, rulebook && sha256(rulebook), RECORD_FILES.rulebook);
  }

  revision(): void {
    const detail = this.proven(this.decision.revisionEntry)?.detail;
    const text = this.files.get(RECORD_FILES.revision);
    if (detail !== undefined && detail.revision !== this.decision.revision)
      this.fault(RECORD_FILES.decision, 'names the entry of another revision');
    this.compare('revision', detail?.recorded, text && sha256(text), RECORD_FILES.revision);
  }

  private compare(part: LoggedPart, logged: string | undefined, found: string | undefined, file: string): void {
    if (logged === undefined || found === undefined) return;
    if (logged === found) this.confirmed.add(part);
    else this.fault(file, `holds ${DIFFERENCES[part]} than the audit log recorded at the time`);
  }

  /** Returns the entry if a checkpoint signed by the log includes it. */
  private proven(entry: number | null): LoggedEntry | undefined {
    if (entry === null) return undefined;
    const bytes = this.files.get(entryFile(entry));
    const proof = parseTlogProof(this.files.get(proofFile(entry))?.toString() ?? '');
    const checkpoint = proof && readSigned(proof.note, this.keys);
    if (!bytes || !proof || !checkpoint || !includes(checkpoint.root, checkpoint.size, proof.index, bytes, proof.path)) {
      this.fault(entryFile(entry), 'is not in the audit log that the given key signed');
      return undefined;
    }
    const { text = '', signatures = [] } = parseNote(proof.note) ?? {};
    for (const { key, at } of signatures.flatMap((line) => cosignerOf(text, line, this.keys) ?? [])) this.witnesses.set(key.name, at);
    const logged = JSON.parse(bytes.toString()) as LoggedEntry;
    if (logged.subject !== this.decision.caseRef) this.fault(entryFile(entry), 'is about another case');
    return logged;
  }

  private fault(file: string, fault: string): void {
    this.faults.push({ file, fault });
  }
}

/** Returns a part's digest, or undefined if its salt is missing, because the part then cannot be compared. */
const digestOf = (part: Salted<unknown> | undefined): string | undefined => (part?.salt === undefined ? undefined : saltedDigest(part));

/**
 * Compares a record with the audit entries that it contains, which were written when the actions happened. `keys` may include witnesses'
 * keys.
 */
export function checkAgainstLog(files: RecordFiles, decision: RecordedDecision, keys: readonly VerifierKey[]): LogFindings {
  const check = new LogCheck(files, decision, keys);
  for (const action of [...decision.signatures, ...decision.waivers]) check.signature(action);
  check.revision();
  return check;
}
