import { concerns } from '@safeguard/contracts';
import type { CodedPerson, EvidenceKind, EvidenceRecord, ReturnState } from '@safeguard/contracts';
import type { ReviewedSafeguards } from '../../case/projections/risk-review/reviewed-safeguards.js';
import { isInForce } from '../../person/facts/evidence-in-force.js';
import { outcomeOf } from '../../registration/task-form/findings.js';
import { allMatch, principalOf, subjectsOf, valuesOf } from '../../registration/task-form/situation.js';
import type { Situation } from '../../registration/task-form/situation.js';
import type { RecordRule } from '../../person/rules/task-rules.js';

/** All the data from which a return's task list is derived. */
export interface TaskFile extends Situation {
  readonly today: string;
  readonly state: ReturnState;
  readonly revision: number;
  readonly reasons: readonly string[];
  /** The evidence kinds that hold up a forced return because they have neither text nor a file (G-15). */
  readonly missingContent: readonly string[];
  /** Set after a change of partner. It includes the evidence kinds that were agreed with the former partner (G-09). */
  readonly toRenew?: readonly string[] | null;
  /** The records that count for the present plan. */
  readonly evidence: readonly EvidenceRecord[];
  /** Every record that was not retracted, with the revision that added it. */
  readonly filed: readonly { readonly kind: EvidenceKind; readonly revision: number }[];
  /** When the latest interview was filed. */
  readonly interviewFiledAt: Date | null;
  /** Facts that were asked and are not known. */
  readonly asked: readonly string[];
  /** The evidence kinds that were requested through a link that is still valid, or by an open local enquiry. */
  readonly requested: readonly string[];
  /** The newest review, which may be of an earlier revision. */
  readonly review: { readonly revision: number; readonly safeguards: ReviewedSafeguards } | null;
}

export const hasRefused = ({ facts }: TaskFile): boolean => facts.consentStatus === 'refused' || facts.consentStatus === 'withdrawn';

export const lastDayOf = ({ travelWindow }: TaskFile): string | null => travelWindow?.latest ?? null;

/** Worst first. `expired` includes a record that ends before the last travel date; `too-early` is a consent within the decision time. */
export const RECORD_STATES = ['adverse', 'too-early', 'expired', 'outdated', 'missing', 'on-file'] as const;
export type RecordState = (typeof RECORD_STATES)[number];

export const worstOf = (states: readonly RecordState[]): RecordState => RECORD_STATES.find((state) => states.includes(state)) ?? 'on-file';

/** Returns a person's favourable records of one kind, except those outweighed by an adverse finding from the same or a later day. */
export function undisputed(file: TaskFile, kind: EvidenceKind, person: CodedPerson | undefined): EvidenceRecord[] {
  const own = recordsAbout(file, kind, person);
  const findings = own.filter(({ outcome }) => outcome === 'adverse');
  return own.filter((record) => !findings.some(({ validFrom }) => validFrom >= record.validFrom));
}

function recordsAbout(file: TaskFile, kind: EvidenceKind, person = principalOf(file)): EvidenceRecord[] {
  return file.evidence.filter((record) => record.kind === kind && (person === undefined || concerns(record, person.personRef)));
}

function stateFor(rule: RecordRule, file: TaskFile, person: CodedPerson | undefined, safeguards: readonly string[]): RecordState {
  const { kind, sets = {} } = rule;
  const favourable = undisputed(file, kind, person);
  if (favourable.length === 0) {
    if (recordsAbout(file, kind, person).length > 0) return 'adverse';
    return file.filed.some((each) => each.kind === kind) && person === undefined ? 'outdated' : 'missing';
  }
  const valid = favourable.filter((record) => isInForce(record, file.today, file.travelWindow));
  if (valid.length === 0) return 'expired';
  if (file.toRenew?.includes(kind) === true) return 'outdated';
  if (kind === 'EV-12' && file.facts.timeToDecide === 'no') return 'too-early';
  if (kind === 'EV-34' && !safeguards.every((code) => valid.some((note) => note.safeguards?.includes(code)))) return 'outdated';
  const values = valuesOf(file, person);
  const established = Object.fromEntries(Object.entries(sets).map(([name, value]) => [name, [value as string]]));
  return outcomeOf(rule, values, 'favourable') === 'favourable' && allMatch(established, values) ? 'on-file' : 'outdated';
}

/**
 * Returns the worst record state among the persons that the rule covers. `safeguards` lists the safeguards that a senior note must name.
 */
export const recordState = (rule: RecordRule, file: TaskFile, safeguards: readonly string[]): RecordState =>
  worstOf(subjectsOf(rule.about, file).map((person) => stateFor(rule, file, person, safeguards)));
