import type { AbsentPart, DocumentPart, LogFindings, LoggedPart, RecordedDecision, RecordFault, WithheldPart } from '@safeguard/contracts';
import { nameOfPart } from './check-document.js';

export type Verification =
  | { readonly isVerified: false; readonly faults: readonly RecordFault[] }
  | {
      readonly isVerified: true;
      readonly decision: RecordedDecision;
      readonly parts: readonly DocumentPart[];
      readonly log: LogFindings;
      readonly files: number;
    };

const LOGGED: Readonly<Record<LoggedPart, string>> = {
  revision: 'the facts, travellers and travel window',
  rulebook: 'the rulebook',
  outcome: 'the review’s result',
  support: 'the confirmed support',
  statement: 'the reasons given with the signatures',
  evidence: 'the evidence list',
  document: 'the decision document with its citations',
};

const WITHHELD: Readonly<Record<WithheldPart, string>> = {
  identity: 'The person’s identity.',
  reasons: 'The reasons, and all other free text about the case.',
  revision: 'The logged text of the revision, because it can name places of risk.',
};

/** Names no part, because a monitor must not learn whether the person disclosed anything. */
const WITHHELD_TEXTS =
  'In the decision document, every name and the text and citations of the assessment. Only their digests were checked.';

const ABSENT: Readonly<Record<AbsentPart, string>> = {
  review: 'The review, rulebook and country figures. A refusal needs no review, and erasing a case removes what a review was made of.',
  identity: 'The person’s identity. It was not recorded, or has been erased.',
  reasons: 'The reasons. They were erased, or their key is lost.',
  revision: 'The logged text of the revision. An earlier release did not log it, or the case has been erased.',
  'audit-entries': 'Some audit entries. The log does not hold them.',
  digests: 'Logged digests of the reasons, support and rulebook. Releases before 0.3.0 did not log them.',
  document: 'The decision document as it was signed. An earlier release did not keep it, or the case has been erased.',
};

const ALWAYS_UNPROVEN = [
  'That the facts were true, or the documents behind the evidence list genuine.',
  'That the decision was lawful, or that the rulebook states the law correctly.',
  'That the key belongs to the authority. Get it from the monitor or operator, not from the record.',
];

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : ['', title, ...lines.map((line) => `- ${line}`)];
const listed = (parts: readonly string[]): string => new Intl.ListFormat('en-GB').format(parts);
const timeOf = (instant: string | Date): string => `${new Date(instant).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

function proved({ signatures, waivers, absent }: RecordedDecision, log: LogFindings, files: number): string[] {
  const logged = [...signatures, ...waivers].filter(({ auditEntry }) => auditEntry !== null);
  const confirmed = Object.entries(LOGGED).flatMap(([part, words]) => (log.confirmed.has(part as LoggedPart) ? [words] : []));
  return [
    `All ${String(files)} files are as the holder of the key signed them at the download.`,
    ...logged.map(({ kind, safeguard = '', account, role, signedAt }) => {
      const what = kind === 'lift' ? `the waiver of ${safeguard}` : 'the decision';
      return `The audit log holds the signature of ${what} by ${account} (${role}) on ${timeOf(signedAt)}.`;
    }),
    ...(confirmed.length === 0 ? [] : [`These match what the audit log recorded at the time: ${listed(confirmed)}.`]),
    ...(absent.includes('review') ? [] : ['Making the review again from the facts, rulebook and country figures gives the same result.']),
    ...[...log.witnesses].map(([name, at]) => `The witness ${name} saw these entries in the log on ${timeOf(at)}.`),
  ];
}

function unproven({ download, signatures, waivers, absent, withheld }: RecordedDecision, log: LogFindings): string[] {
  const isHeld = (part: AbsentPart & WithheldPart): boolean => !absent.includes(part) && !withheld.includes(part);
  const unlogged = [
    ...(log.confirmed.has('evidence') ? [] : [LOGGED.evidence]),
    ...(absent.includes('document') ? ['the decision document'] : []),
    ...(absent.includes('review') ? [] : ['the country figures', ...(log.confirmed.has('rulebook') ? [] : [LOGGED.rulebook])]),
    ...(isHeld('identity') ? ['the identity in person.json'] : []),
    ...(log.confirmed.has('revision') ? [] : ['the facts']),
    ...(log.confirmed.has('support') ? [] : [LOGGED.support]),
    ...(isHeld('reasons') && !log.confirmed.has('statement') ? [LOGGED.statement] : []),
    ...(isHeld('reasons') && waivers.length > 0 ? ['the reasons for waivers in decision.json'] : []),
  ];
  const retracted = signatures.some(({ isRetracted }) => isRetracted) ? ' A signature of this decision had been retracted.' : '';
  return [
    ...ALWAYS_UNPROVEN,
    `That the decision still applies. On ${timeOf(download.at)} the case was "${download.state}", at revision ${String(download.revision)}.${retracted}`,
    ...(unlogged.length === 0 ? [] : [`That these were unchanged between the decision and the download: ${listed(unlogged)}.`]),
    ...(log.witnesses.size > 0
      ? []
      : ['That the holder of the key did not rewrite the log. Only a witness can show that: add its key with another --key.']),
  ];
}

/** Describes the document's parts that this record does not hold for the given reason. */
function missingParts(parts: readonly DocumentPart[], status: DocumentPart['status'], explanation: string): string[] {
  const names = new Set(parts.flatMap((part) => (part.status === status ? nameOfPart(part.partId) : [])));
  return [...names].map((name) => `In the decision document, ${name}. ${explanation}`);
}

/** Writes the report for a reader without technical training. */
export function verificationReport(verification: Verification): string {
  if (!verification.isVerified) {
    // Names of files and parts may come from someone who tampered with the record, so control characters must not reach the terminal.
    const faults = verification.faults.map(({ file, fault }) => `${file} ${fault}.`.replace(/\p{C}/gu, '?'));
    return ['NOT VERIFIED. Do not rely on this record.', ...section('Faults', faults)].join('\n');
  }
  const { decision, parts, log, files } = verification;
  const { outcome, caseNumber, authority, revision, withheld, absent } = decision;
  return [
    `VERIFIED: the ${outcome === 'approve' ? 'approval' : 'refusal'} of case ${caseNumber}, revision ${String(revision)}, by ${authority}.`,
    ...section('This check has proved', proved(decision, log, files)),
    ...section('It cannot prove', unproven(decision, log)),
    ...section('Withheld from this copy', [
      ...withheld.map((part) => WITHHELD[part]),
      ...(parts.some(({ status }) => status === 'withheld') ? [WITHHELD_TEXTS] : []),
    ]),
    ...section('Absent', [
      ...absent.map((part) => ABSENT[part]),
      ...missingParts(parts, 'erased', 'It has been erased.'),
      ...missingParts(parts, 'unreadable', 'Its key is lost.'),
    ]),
  ].join('\n');
}
