import type { EvidenceKind, ServiceCode } from '@safeguard/contracts';
import type { CaseStanding, EndedPromise } from '../planned-return/case-standing.js';

/** Papers that are agreed with, and name, whoever gives these services: safety plan, a child's care, reception, treatment (domain reference 4.2). */
const AGREED_WITH: readonly (readonly [EvidenceKind, readonly ServiceCode[]])[] = [
  ['EV-02', ['SV-18']],
  ['EV-20', ['SV-12', 'SV-13']],
  ['EV-22', ['SV-01']],
  ['EV-23', ['SV-06', 'SV-07', 'SV-10']],
];
/** With another partner, these are another place to live. */
const HOUSING: readonly ServiceCode[] = ['SV-03', 'SV-04', 'SV-12'];

/** Promises of any of these services that another partner keeps now. Twin of `taken_over` of the database guard. */
function takenOver({ endedPromises, confirmations }: CaseStanding, among: readonly ServiceCode[]): EndedPromise[] {
  const isAnothers = (service: ServiceCode, { partnerId }: EndedPromise): boolean => {
    const keeping = confirmations.filter(({ services }) => services.includes(service));
    return keeping.length > 0 && keeping.every((other) => other.partnerId !== partnerId);
  };
  return endedPromises.filter((ended) => ended.services.some((service) => among.includes(service) && isAnothers(service, ended)));
}

/** G-09: kinds on file that are from before another partner took over what they speak of. They name people who will not be there. */
export function agreedWithAnother(standing: CaseStanding): EvidenceKind[] {
  const onFile = standing.current?.evidenceEnds ?? {};
  return AGREED_WITH.filter(
    ([kind, services]) => kind in onFile && takenOver(standing, services).some(({ papersSince }) => !papersSince.includes(kind)),
  ).map(([kind]) => kind);
}

/** Domain reference 3.4: a confirmation by another partner needs a new decision where the place differs. */
export const isHousedElsewhereSince = (standing: CaseStanding, signedAt: number): boolean =>
  takenOver(standing, HOUSING).some(({ endedAt }) => endedAt.getTime() > signedAt);
