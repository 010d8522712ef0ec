import { isHousing } from '@safeguard/contracts';
import type { EvidenceKind, ServiceCode } from '@safeguard/contracts';
import type { CaseSnapshot, Decision } from '../../state/case-snapshot.js';

/**
 * The evidence kinds that name the provider of these services and are agreed with that provider: safety plan, child care, reception and
 * treatment (docs/concepts/evidence.md).
 */
const SERVICES_BY_EVIDENCE: readonly (readonly [EvidenceKind, readonly ServiceCode[]])[] = [
  ['EV-02', ['SV-18']],
  ['EV-20', ['SV-12', 'SV-13']],
  ['EV-22', ['SV-01']],
  ['EV-23', ['SV-06', 'SV-07', 'SV-10']],
];

/**
 * Returns the evidence kinds that predate another partner's takeover of the related services (G-09). Such evidence names people who will no
 * longer provide the service.
 */
export function evidenceOfFormerPartner({ current, takenOver }: CaseSnapshot): EvidenceKind[] {
  const isOutdated = (kind: EvidenceKind, services: readonly ServiceCode[]): boolean =>
    takenOver.some(({ service, papersSince }) => services.includes(service) && !papersSince.includes(kind));
  return SERVICES_BY_EVIDENCE.flatMap(([kind, services]) =>
    current !== null && kind in current.evidenceEnds && isOutdated(kind, services) ? [kind] : [],
  );
}

/** Reception and onward transport, whose providers are named in the legs of a journey. */
const JOURNEY_SERVICES: readonly ServiceCode[] = ['SV-01', 'SV-02'];

/**
 * Returns whether another partner took over reception or transport after the journey was planned. The journey may then name a barred
 * partner's contact.
 */
export const hasReceptionChangedSince = ({ takenOver }: CaseSnapshot, plannedAt: Date): boolean =>
  takenOver.some(({ service, since }) => JOURNEY_SERVICES.includes(service) && since > plannedAt);

/**
 * Returns whether another partner took over the housing after the decision. If so, the decision must be made again
 * (docs/concepts/lifecycle.md).
 */
export const hasHousingChangedSince = ({ takenOver }: CaseSnapshot, { decidedAt }: Decision): boolean =>
  takenOver.some(({ service, since }) => isHousing(service) && since > decidedAt);
