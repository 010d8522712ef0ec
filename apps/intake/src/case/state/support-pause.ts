import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import type { CaseSnapshot, SupportCheck } from './case-snapshot.js';
import type { DerivedState } from './return-state.js';
import { statedBars } from './stated-concerns.js';

/** A partner's answer can resolve these: treatment within reach, and care for a child. */
const RESOLVED_BY_PARTNERS: readonly string[] = ['SG-28', 'SG-32'];

/** Missing support (SG-34) is what the request is for. */
const barPauses = ({ code, standing }: OpenSafeguard): boolean =>
  code !== 'SG-34' && (standing === 'adverse' || !RESOLVED_BY_PARTNERS.includes(code));

/** A moratorium that the country profile states. Those ordered in intake are holds. */
const isMoratorium = ({ code, standing }: OpenSafeguard): boolean => code === 'SG-14' && standing !== 'unanswered';

/** What the destination may hear of this return (docs/concepts/support.md#pause). Null: only the awaited review can tell. */
export function checkSupport(snapshot: CaseSnapshot, { clearance, approval }: DerivedState): SupportCheck | null {
  const { departure, halts, review, revision } = snapshot;
  if (departure !== null) return { isPaused: false, sharesArrival: false, revision };
  // Doubted partner evidence is replaced by another partner, who must be asked.
  if (halts.some((halt) => halt !== 'papers-in-doubt')) return { isPaused: true, sharesArrival: false, revision };
  if (review === null) return null;
  const isPaused = statedBars(snapshot, clearance).some(barPauses) || clearance.open.some(isMoratorium);
  const isApproved = approval.is === 'stands' || approval.is === 'waits-to-be-carried';
  return { isPaused, sharesArrival: isApproved && !isPaused && snapshot.isBookedWithConsent === true, revision };
}
