import { Concern } from './support/follow-up/concern.entity.js';
import { FundingTerms } from './directory/funding/funding-terms.entity.js';
import { PartnerImport } from './directory/partner/hsds/partner-import.entity.js';

/** Every entity of this service. `entities.spec.ts` compares them with the schema. */
export const ENTITIES = [Concern, FundingTerms, PartnerImport];
