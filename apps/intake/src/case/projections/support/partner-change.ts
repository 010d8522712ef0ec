import { isHousing } from '@safeguard/contracts';
import type { EvidenceKind, ServiceCode } from '@safeguard/contracts';
import type { CaseSnapshot, Decision } from '../../state/case-snapshot.js';

/**
 * Papers that are agreed with, and name, whoever gives these services: safety plan, a child's care, reception, treatment
 * (docs/concepts/evidence.md).
 */
const AGREED_WITH: readonly (readonly [EvidenceKind, readonly ServiceCode[]])[] = [
  ['EV-02', ['SV-18']],
  ['EV-20', ['SV-12', 'SV-13']],
  ['EV-22', ['SV-01']],
  ['EV-23', ['SV-06', 'SV-07', 'SV-10']],
];

/** G-09: kinds on file that are from before another partner took over what they speak of. They name people who will not be there. */
export function agreedWithAnother({ current, takenOver }: CaseSnapshot): EvidenceKind[] {
  const isOutdated = (kind: EvidenceKind, services: readonly ServiceCode[]): boolean =>
    takenOver.some(({ service, papersSince }) => services.includes(service) && !papersSince.includes(kind));
  return AGREED_WITH.flatMap(([kind, services]) =>
    current !== null && kind in current.evidenceEnds && isOutdated(kind, services) ? [kind] : [],
  );
}

/** Reception and onward transport: the legs of a journey name who does them. */
const ON_A_JOURNEY: readonly ServiceCode[] = ['SV-01', 'SV-02'];

/** Whom a journey of that time tells her to go with may be of a partner that was barred since. */
export const isMetByAnotherSince = ({ takenOver }: CaseSnapshot, plannedAt: Date): boolean =>
  takenOver.some(({ service, since }) => ON_A_JOURNEY.includes(service) && since > plannedAt);

/** See docs/concepts/lifecycle.md: another confirmation needs a new decision where the place differs from the one that was signed for. */
export const isHousedElsewhereSince = ({ takenOver }: CaseSnapshot, { decidedAt }: Decision): boolean =>
  takenOver.some(({ service, since }) => isHousing(service) && since > decidedAt);
