import { addDays } from '@safeguard/contracts';
import type { EvidenceRecord } from '@safeguard/contracts';
import type { EvidenceOnFile, EvidenceState } from './reading.js';

export interface EvidenceRules {
  /** Days from the date on the document after which a kind no longer holds, whatever its record says. */
  readonly validDays: Readonly<Record<string, number | null | undefined>>;
  /** Kinds good for the planned date only: without a travel window there is none. */
  readonly boundToWindow: ReadonlySet<string>;
  /** Notes that answer only the safeguards they name. */
  readonly namesSafeguards: ReadonlySet<string>;
  /** An adverse finding does not wait for the day on it: east of Greenwich a paper of tonight bears tomorrow's date. */
  readonly againstAtOnce: boolean;
  /** Somebody's word that things have changed answers no adverse finding. */
  readonly answeredByPaperOnly: boolean;
  /** A paper that was dated ahead is overtaken as one of the day on which it was filed. */
  readonly overtakenAsFiled?: boolean;
}

export interface EvidenceQuestion {
  readonly records: readonly EvidenceRecord[];
  /** Read together with the records, but about a place and not about this return, which may lead elsewhere: no finding of the file. */
  readonly notes?: readonly EvidenceRecord[];
  /** Today, `YYYY-MM-DD`. */
  readonly today: string;
  /** Last day of the travel window; null while unknown. */
  readonly lastDay: string | null;
  /** Whom a record of that kind must concern, given what is on file of it; `[]` = nobody in particular. */
  personsFor(kind: string, records: readonly EvidenceRecord[]): readonly string[];
  /**
   * Documents of a kind dated on or before that day no longer count (a later crisis, docs/concepts/evidence.md EV-01); by `EV-13 SG-13`
   * within that safeguard only.
   */
  readonly overtakenBy?: Readonly<Record<string, string | undefined>>;
}

/** Least favourable highest. */
const RANK: Readonly<Record<EvidenceState, number>> = { holds: 0, stated: 1, missing: 2, adverse: 3 };

const earlier = (a: string | null, b: string | null): string | null => (a === null ? b : b === null || a < b ? a : b);

/** What was found of a kind, with the safeguard that asked where that makes a difference. */
export interface ConsultedEvidence {
  readonly kind: string;
  readonly safeguard: string | null;
  readonly state: EvidenceState;
  readonly until: string | null;
}

interface Found {
  readonly state: EvidenceState;
  /** Last day on which it holds; null = until changed, or it does not hold. */
  readonly until: string | null;
}

const NONE: readonly EvidenceRecord[] = [];
const MISSING: Found = { state: 'missing', until: null };
const ADVERSE: Found = { state: 'adverse', until: null };
const concerns = (persons: readonly string[] | undefined, person: string | null): boolean =>
  person === null || persons === undefined || persons.length === 0 || persons.includes(person);
const isLater = (a: string | null, b: string | null): boolean => b !== null && (a === null || a > b);

/**
 * Reads a file as `ev(x)` does (docs/concepts/evidence.md): favourable, dated not later than today, valid through the later of today and
 * the last day of the travel window, for every person it must concern. A later adverse finding outweighs an earlier favourable one.
 */
export class DatedEvidence implements EvidenceOnFile {
  private readonly byKind = new Map<string, EvidenceRecord[]>();
  private readonly found = new Map<string, ConsultedEvidence>();
  private readonly findings: readonly EvidenceRecord[];
  private readonly through: string;

  constructor(
    private readonly question: EvidenceQuestion,
    private readonly rules: EvidenceRules,
  ) {
    const { records, notes = NONE, today, lastDay } = question;
    this.findings = records.filter(({ outcome }) => outcome === 'adverse');
    this.through = lastDay !== null && lastDay > today ? lastDay : today;
    for (const record of notes.length === 0 ? records : [...records, ...notes]) {
      if (record.validFrom > today && !(rules.againstAtOnce && record.outcome === 'adverse')) continue;
      const others = this.byKind.get(record.kind);
      if (others === undefined) this.byKind.set(record.kind, [record]);
      else others.push(record);
    }
  }

  state(kind: string, safeguard: string | null): EvidenceState {
    return this.find(kind, safeguard).state;
  }

  isAgainst(kind: string): boolean {
    const findings = this.findings.filter((record) => record.kind === kind);
    // Not consulted without one: no review relies on a favourable paper that no rule asks for, or ends with it.
    if (findings.length === 0) return false;
    const named = this.rules.namesSafeguards.has(kind) ? findings.flatMap(({ safeguards = [] }) => safeguards) : [];
    // All are asked, in one order: a trace is the same however the records came.
    return [null, ...named.sort()].map((safeguard) => this.state(kind, safeguard)).includes('adverse');
  }

  /** Every kind that was asked for, with what was found: what a review relied on. */
  consulted(): readonly ConsultedEvidence[] {
    return [...this.found.values()];
  }

  /** Last day of validity of a record under the rules; null = until changed. */
  lastDayOf(record: EvidenceRecord): string | null {
    const days = this.rules.validDays[record.kind];
    return earlier(record.validUntil, typeof days === 'number' ? addDays(record.validFrom, days) : null);
  }

  /** Last day of which a paper can know. */
  madeOn({ validFrom, writtenAt = validFrom }: EvidenceRecord): string {
    return this.rules.overtakenAsFiled === true && writtenAt < validFrom ? writtenAt.slice(0, 10) : validFrom;
  }

  private find(kind: string, safeguard: string | null): ConsultedEvidence {
    const named = safeguard !== null && this.rules.namesSafeguards.has(kind);
    const { overtakenBy } = this.question;
    const isOwn = named || (safeguard !== null && overtakenBy?.[`${kind} ${safeguard}`] !== undefined);
    const key = isOwn ? `${kind} ${safeguard}` : kind;
    const known = this.found.get(key);
    if (known !== undefined) return known;
    const all = this.byKind.get(kind) ?? NONE;
    const records = named ? all.filter((record) => record.safeguards?.includes(safeguard) === true) : all;
    const [here = '', everywhere = ''] = [overtakenBy?.[key], overtakenBy?.[kind]];
    const { state, until } = this.forPersons(kind, records, here > everywhere ? here : everywhere);
    const found = { kind, safeguard: isOwn ? safeguard : null, state, until };
    this.found.set(key, found);
    return found;
  }

  private forPersons(kind: string, records: readonly EvidenceRecord[], overtaken: string): Found {
    if (records.length === 0) return MISSING;
    const persons = this.question.personsFor(kind, records);
    if (persons.length === 0) return this.forPerson(kind, records, null, overtaken);
    let worst: Found | undefined;
    for (const person of persons) {
      const found = this.forPerson(kind, records, person, overtaken);
      if (worst === undefined) worst = found;
      else worst = { state: RANK[found.state] > RANK[worst.state] ? found.state : worst.state, until: earlier(worst.until, found.until) };
    }
    return worst ?? MISSING;
  }

  private forPerson(kind: string, records: readonly EvidenceRecord[], person: string | null, overtaken: string): Found {
    let lastAdverse = '';
    let lastAnswer = '';
    for (const { outcome, basis, persons, validFrom } of records) {
      if (!concerns(persons, person)) continue;
      if (outcome === 'adverse') lastAdverse = validFrom > lastAdverse ? validFrom : lastAdverse;
      else if (basis !== 'stated' || !this.rules.answeredByPaperOnly) lastAnswer = validFrom > lastAnswer ? validFrom : lastAnswer;
    }
    if (lastAdverse !== '' && lastAnswer <= lastAdverse) return ADVERSE;
    let best: Found | undefined;
    if (this.question.lastDay !== null || !this.rules.boundToWindow.has(kind)) {
      for (const record of records) {
        if (record.outcome !== 'favourable' || record.validFrom <= lastAdverse || !concerns(record.persons, person)) continue;
        if (this.madeOn(record) <= overtaken) continue;
        const until = this.lastDayOf(record);
        if (until !== null && until < this.through) continue;
        const found: Found = { state: record.basis === 'stated' ? 'stated' : 'holds', until };
        if (best === undefined || RANK[found.state] < RANK[best.state] || (found.state === best.state && isLater(found.until, best.until)))
          best = found;
      }
    }
    return best ?? MISSING;
  }
}
