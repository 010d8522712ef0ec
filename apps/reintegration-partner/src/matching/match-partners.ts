import type { ServiceCode } from '@safeguard/contracts';
import type { SupportNeed } from '../catalogue/need/support-need.js';
import { bestSet } from './best-set.js';
import type { Candidate } from './candidate.js';
import { compareRanks, rankReasons } from './ranking.js';
import type { RankReasons } from './ranking.js';
import { candidateBlockers, serviceBlocker, wantedService } from './suitability.js';
import type { ServiceTerms } from '../catalogue/service-catalogue.js';

/** The service whose provider is the lead partner (docs/concepts/support.md). */
export const LEAD_SERVICE: ServiceCode = 'SV-23';

export interface MatchSettings {
  readonly today: string;
  /** How many partners are asked in parallel, if each could cover everything. */
  readonly atOnce: number;
  /** Partners that have already replied, or were asked and did not reply. */
  readonly notAgain: ReadonlySet<string>;
  readonly termsOf: (code: ServiceCode) => ServiceTerms;
}

export interface AskedPartner {
  readonly partnerId: string;
  readonly organisation: string;
  readonly placeId: string;
  readonly services: readonly ServiceCode[];
  /** Position in the ranking, 1 is first. */
  readonly rank: number;
  readonly reasons: RankReasons;
  readonly leads: boolean;
}

/** A partner that may be asked, with the wanted services that it could provide. */
export interface SuitablePartner {
  readonly candidate: Candidate;
  readonly partnerId: string;
  readonly gives: readonly ServiceCode[];
  readonly reasons: RankReasons;
}

export interface ExcludedPartner {
  readonly partnerId: string;
  readonly organisation: string;
  readonly placeId: string;
  readonly obstacles: readonly string[];
}

export interface Ranking {
  /** Best first. */
  readonly suitable: readonly SuitablePartner[];
  /** Why partners with a place in the country are not considered there. */
  readonly excluded: readonly ExcludedPartner[];
}

export interface Match {
  readonly asked: readonly AskedPartner[];
  /** Services no suitable partner can give. */
  readonly nobodyFor: readonly ServiceCode[];
  readonly excluded: readonly ExcludedPartner[];
}

/**
 * Chooses the partners to ask for `wanted` (docs/concepts/support.md#matching). Hard criteria come first, and no rank outweighs them. If
 * some partners can each cover everything, the best ranked are asked in parallel. Otherwise the best set is asked, with each service
 * assigned to one member.
 */
export function matchPartners(
  need: SupportNeed,
  wanted: readonly ServiceCode[],
  candidates: Iterable<Candidate>,
  settings: MatchSettings,
): Match {
  const { suitable, excluded } = rankPartners(need, wanted, candidates, settings);
  const covered = new Set(suitable.flatMap((partner) => partner.gives));
  const coverable = wanted.filter((code) => covered.has(code));
  return { asked: ask(suitable, coverable, settings.atOnce), nobodyFor: wanted.filter((code) => !covered.has(code)), excluded };
}

/** Ranks the destination's partners that can provide some of `wanted`, in the published order. Lists the others with all their reasons. */
export function rankPartners(
  need: SupportNeed,
  wanted: readonly ServiceCode[],
  candidates: Iterable<Candidate>,
  { today, notAgain, termsOf }: Omit<MatchSettings, 'atOnce'>,
): Ranking {
  const { window } = need;
  if (wanted.length === 0 || window === null || need.country === null || window.latest < today) return { suitable: [], excluded: [] };
  const services = wanted.map((code) => wantedService(code, termsOf(code), window));
  const excluded: ExcludedPartner[] = [];
  const suitable: SuitablePartner[] = [];
  for (const candidate of candidates) {
    const { partnerId, organisation, placeId } = candidate;
    const obstacles = candidateBlockers(candidate, need, window, today);
    if (notAgain.has(partnerId)) obstacles.push('asked-before');
    const gives: ServiceCode[] = [];
    if (obstacles.length === 0) {
      const missing = new Set<string>();
      for (const service of services) {
        const obstacle = serviceBlocker(candidate, need, service);
        if (obstacle === null) gives.push(service.code);
        else missing.add(obstacle);
      }
      if (gives.length === 0) obstacles.push(...[...missing].sort());
    }
    if (gives.length > 0) suitable.push({ candidate, partnerId, gives, reasons: rankReasons(candidate, need) });
    else excluded.push({ partnerId, organisation, placeId, obstacles });
  }
  return { suitable: onePlaceEach(suitable).sort(compareRanks), excluded };
}

/** Picks each partner's location that provides the most services. The lowest id breaks ties, so that the result is deterministic. */
function onePlaceEach(suitable: readonly SuitablePartner[]): SuitablePartner[] {
  const best = new Map<string, SuitablePartner>();
  for (const each of suitable) {
    const other = best.get(each.partnerId);
    const isBetter =
      other === undefined ||
      each.gives.length > other.gives.length ||
      (each.gives.length === other.gives.length && each.candidate.placeId < other.candidate.placeId);
    if (isBetter) best.set(each.partnerId, each);
  }
  return [...best.values()];
}

function ask(ranked: readonly SuitablePartner[], coverable: readonly ServiceCode[], atOnce: number): AskedPartner[] {
  if (coverable.length === 0) return [];
  const complete = ranked.flatMap((partner, rank) => (partner.gives.length === coverable.length ? [{ partner, rank }] : []));
  if (complete.length > 0) return complete.slice(0, atOnce).map(({ partner, rank }) => asked(partner, coverable, rank));
  const bitOf = new Map(coverable.map((code, index) => [code, 1 << index]));
  const choices = ranked.map((partner, rank) => ({
    covers: partner.gives.reduce((bits, code) => bits | (bitOf.get(code) ?? 0), 0),
    rank,
    lastTakenAt: partner.reasons.lastTakenAt,
  }));
  const taken = new Set<ServiceCode>();
  const result: AskedPartner[] = [];
  for (const { rank } of [...bestSet(choices, 2 ** coverable.length - 1)].sort((a, b) => a.rank - b.rank)) {
    const partner = ranked[rank];
    if (partner === undefined) continue;
    const services = partner.gives.filter((code) => !taken.has(code));
    for (const code of services) taken.add(code);
    if (services.length > 0) result.push(asked(partner, services, rank));
  }
  return result;
}

function asked(partner: SuitablePartner, services: readonly ServiceCode[], rank: number): AskedPartner {
  const { partnerId, organisation, placeId } = partner.candidate;
  return {
    partnerId,
    organisation,
    placeId,
    services,
    rank: rank + 1,
    reasons: partner.reasons,
    leads: services.includes(LEAD_SERVICE),
  };
}
