import type { TravelWindow } from '@safeguard/contracts';
import type { Paper } from './principal-evidence.js';

const ON_FITNESS: readonly string[] = ['EV-17', 'EV-35'];

const revisionOf = ({ filed }: Paper): number => filed?.revision ?? Infinity;
const isNewer = (one: Paper, other: Paper): boolean =>
  one.validFrom === other.validFrom ? revisionOf(one) > revisionOf(other) : one.validFrom > other.validFrom;
const shareSomebody = ({ persons: some }: Paper, { persons: others }: Paper): boolean =>
  !some?.length || !others?.length || some.some((personRef) => others.includes(personRef));

/** SG-29: certificates that last through the journey where a newer one does not. The review would take whichever lasts. */
export function shortenedSince<P extends Paper>(papers: readonly P[], window: TravelWindow | null): P[] {
  if (window === null) return [];
  const certificates = papers.filter(
    ({ kind, outcome, basis }) => ON_FITNESS.includes(kind) && outcome === 'favourable' && basis !== 'stated',
  );
  const short = certificates.filter(({ validUntil }) => validUntil !== null && validUntil < window.latest);
  return certificates.filter(
    (old) => !short.includes(old) && short.some((one) => one.kind === old.kind && isNewer(one, old) && shareSomebody(one, old)),
  );
}
