import { ReferralReasonsDto, Uuid } from '../fields.dto.js';

export class ReferralRetractionDto extends ReferralReasonsDto {
  @Uuid() recordId!: string;
}

export class ReferralAttachmentDto extends ReferralReasonsDto {
  @Uuid({ description: 'The second referral of the same person. It is closed, and its form joins this file' }) referralId!: string;
}
