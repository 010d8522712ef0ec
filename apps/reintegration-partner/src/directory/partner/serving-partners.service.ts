import { Injectable } from '@nestjs/common';
import { dayOf, isCountryCode } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { vettingBlockers } from '../../matching/partner-eligibility.js';
import { listPartners } from './partner.queries.js';
import type { ServingPartnerListDto } from './serving-partners.dto.js';

const MAX_PARTNERS = 200;

/** Says who can receive returns in a country. It reads as the system and gives only names and regions, because analysts see no directory. */
@Injectable()
export class ServingPartnersService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async of(country: string): Promise<ServingPartnerListDto> {
    if (!isCountryCode(country)) throw new Problem('not-found', 404, 'There is no country with this ISO 3166-1 alpha-2 code.');
    const filter = { country, status: 'vetted', organisation: null, declaredBefore: null, among: null };
    const partners = await this.transactions.run(SYSTEM, (tx) => listPartners(tx, filter, null, MAX_PARTNERS));
    const items = partners
      .filter((partner) => vettingBlockers(partner, dayOf(this.clock.now())).length === 0)
      .map(({ name, places }) => {
        const served = places.filter((place) => place.country === country).map(({ regions }) => regions);
        return { name, regions: served.some(({ length }) => length === 0) ? [] : [...new Set(served.flat())] };
      });
    return { items };
  }
}
