import type { TravelWindow } from '@safeguard/contracts';
import type { IssuedRecord } from './principal-evidence.js';

const FITNESS_KINDS: readonly string[] = ['EV-17', 'EV-35'];

const revisionOf = ({ filed }: IssuedRecord): number => filed?.revision ?? Infinity;
const isNewer = (one: IssuedRecord, other: IssuedRecord): boolean =>
  one.validFrom === other.validFrom ? revisionOf(one) > revisionOf(other) : one.validFrom > other.validFrom;
const concernSamePerson = ({ persons: some }: IssuedRecord, { persons: others }: IssuedRecord): boolean =>
  !some?.length || !others?.length || some.some((personRef) => others.includes(personRef));

/**
 * Returns the fitness certificates that cover the journey although a newer certificate does not. Otherwise the review would accept the
 * older, longer certificate for SG-29.
 */
export function supersededFitnessCertificates<P extends IssuedRecord>(records: readonly P[], window: TravelWindow | null): P[] {
  if (window === null) return [];
  const certificates = records.filter(
    ({ kind, outcome, basis }) => FITNESS_KINDS.includes(kind) && outcome === 'favourable' && basis !== 'stated',
  );
  const short = certificates.filter(({ validUntil }) => validUntil !== null && validUntil < window.latest);
  return certificates.filter(
    (old) => !short.includes(old) && short.some((one) => one.kind === old.kind && isNewer(one, old) && concernSamePerson(one, old)),
  );
}
