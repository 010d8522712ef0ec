import type { Facts } from '@safeguard/contracts';
import { revisionsWhere, unretractedIn } from './case-history.js';
import type { CaseHistory } from './case-history.js';
import { principalEvidence, isAboutPrincipal } from './principal-evidence.js';
import type { DatedRecord, Filing, WithPersons, IssuedRecord } from './principal-evidence.js';

/**
 * For each fact: the value that puts consent in doubt, the value that ends the doubt, and the evidence kinds that can establish them.
 * `unknown` does not end a doubt.
 */
export const DOUBTS = {
  coercionSigns: { begins: 'yes', ends: 'no', foundBy: ['EV-13'] },
  canDecide: { begins: 'no', ends: 'yes', foundBy: ['EV-13', 'EV-32'] },
} as const;

export interface Doubt extends Filing {
  readonly name: keyof typeof DOUBTS;
  /** The day (UTC) on which the doubt was cleared. If null, the doubt is still open, and the fact itself bars the return. */
  readonly unsaidOn: string | null;
  /** Used for records that are being added, which have no filing date yet. */
  readonly hasEndedToday?: boolean;
  /** The findings on file at any time since the doubt began. Retracting one does not turn the doubt into an entry error. */
  readonly findings: readonly DatedRecord[];
}

export interface WithDoubts extends WithPersons {
  readonly doubts: readonly Doubt[];
}

/** Returns each time that the person's free will came into doubt. */
export const doubtsIn = (history: CaseHistory): Doubt[] =>
  (Object.keys(DOUBTS) as Doubt['name'][]).flatMap((name) => {
    const { begins, ends, foundBy } = DOUBTS[name];
    const cleared = revisionsWhere(history, name, (value) => value === ends);
    return revisionsWhere(history, name, (value) => value === begins)
      .filter(({ revision }) => history.revisions[revision - 2]?.content.facts[name] !== begins)
      .map(({ revision, on }) => ({
        name,
        revision,
        on,
        unsaidOn: cleared.find((later) => later.revision > revision)?.on ?? null,
        findings: unretractedIn(history, foundBy, revision),
      }));
  });

export const doubtsAfter = ({ doubts }: WithDoubts, facts: Facts, today: string): Doubt[] =>
  doubts.map((doubt) => {
    const unsaidOn = doubt.unsaidOn ?? (facts[doubt.name] === DOUBTS[doubt.name].ends ? today : null);
    return { ...doubt, unsaidOn, hasEndedToday: unsaidOn === today };
  });

/**
 * Returns whether the record was made before the doubt ended. Also checks the filing date, because a record may be dated later than it was
 * written.
 */
const wasMadeBeforeDoubtEnded = ({ unsaidOn, hasEndedToday = false }: Doubt, { validFrom, filed }: DatedRecord): boolean =>
  unsaidOn !== null && (validFrom <= unsaidOn || (filed === undefined ? hasEndedToday : filed.on <= unsaidOn));

/**
 * Returns whether the doubt affects this consent. A doubt lasts through the day on which it was cleared. No record shortens that period,
 * whatever its date, because it could be an old record filed again. A doubt also affects earlier consent, unless the doubt was an entry
 * error that was corrected on the same day and had no finding behind it.
 */
function affectsConsent(doubt: Doubt, consent: IssuedRecord, records: readonly IssuedRecord[], file: WithDoubts): boolean {
  const { name, revision, on, unsaidOn } = doubt;
  if (!wasMadeBeforeDoubtEnded(doubt, consent)) return false;
  if (consent.validFrom >= on || unsaidOn !== on) return true;
  return [...doubt.findings, ...records]
    .filter(
      (evidenceRecord) =>
        DOUBTS[name].foundBy.some((kind) => kind === evidenceRecord.kind) &&
        isAboutPrincipal(evidenceRecord, file) &&
        wasMadeBeforeDoubtEnded(doubt, evidenceRecord),
    )
    .some(({ outcome, filed }) => outcome === 'adverse' || filed === undefined || filed.revision > revision);
}

/**
 * Returns the consent records signed while in doubt (SG-23). Finding the person free and able to decide now does not show that they were
 * when signing.
 */
export function consentsSignedInDoubt<P extends IssuedRecord>(records: readonly P[], file: WithDoubts): P[] {
  return principalEvidence('EV-12', records, file).filter((consent) =>
    file.doubts.some((doubt) => affectsConsent(doubt, consent, records, file)),
  );
}
