import type { ServiceCode } from '@safeguard/contracts';
import type { ExcludedPartner, Ranking } from './match-partners.js';
import type { RankReasons } from './ranking.js';

/** A partner that was already asked for support in this case, and the state of its offer. */
export interface AskedBefore {
  readonly partnerId: string;
  readonly organisation: string;
  readonly placeId: string;
  readonly services: readonly ServiceCode[];
  readonly state: string;
}

export interface ExplainedPartner {
  readonly partnerId: string;
  readonly organisation: string;
  readonly placeId: string;
  /** The position in today's ranking, where 1 is first. It is null if the partner would not be asked today. */
  readonly rank: number | null;
  readonly reasons: RankReasons | null;
  /** The required services that the partner could provide. */
  readonly gives: readonly ServiceCode[];
  /** The services that the partner was asked for and the offer's state, or null if the partner was not asked. */
  readonly asked: { readonly services: readonly ServiceCode[]; readonly state: string } | null;
}

export interface Explanation {
  /** The partners that were asked, then the others by rank. */
  readonly partners: readonly ExplainedPartner[];
  readonly excluded: readonly ExcludedPartner[];
  /** The number of partners in the country that serve another region. */
  readonly elsewhere: number;
}

/** Explains the choice of partners by comparing today's ranking with the offers that were made. */
export function explainMatching({ suitable, excluded }: Ranking, offers: readonly AskedBefore[]): Explanation {
  const rankOf = new Map(suitable.map((partner, index) => [partner.partnerId, index]));
  const wasAsked = new Set(offers.map((offer) => offer.partnerId));
  const asked = offers.map(({ partnerId, organisation, placeId, services, state }): ExplainedPartner => {
    const index = rankOf.get(partnerId);
    const partner = index === undefined ? undefined : suitable[index];
    const rank = index === undefined ? null : index + 1;
    return {
      partnerId,
      organisation,
      placeId,
      rank,
      reasons: partner?.reasons ?? null,
      gives: partner?.gives ?? [],
      asked: { services, state },
    };
  });
  const others = suitable.flatMap(({ partnerId, candidate, gives, reasons }, index): ExplainedPartner[] => {
    const { organisation, placeId } = candidate;
    return wasAsked.has(partnerId) ? [] : [{ partnerId, organisation, placeId, rank: index + 1, reasons, gives, asked: null }];
  });
  const isElsewhere = ({ obstacles }: ExcludedPartner): boolean => obstacles.includes('place');
  return {
    partners: [...asked.sort((a, b) => (a.rank ?? Infinity) - (b.rank ?? Infinity) || (a.partnerId < b.partnerId ? -1 : 1)), ...others],
    excluded: excluded
      .filter((each) => !isElsewhere(each) && !wasAsked.has(each.partnerId))
      .sort((a, b) => (a.placeId < b.placeId ? -1 : 1)),
    elsewhere: excluded.filter(isElsewhere).length,
  };
}
