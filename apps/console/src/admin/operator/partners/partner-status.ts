import type { components } from '../../../shared/api/schema.js';

/** A partner stays `invited` until a second person confirms its vetting, so that stage has its own label. */
export const statusOf = ({ status = 'invited', vettedOnce }: components['schemas']['PartnerViewDto']) =>
  status === 'invited' && vettedOnce ? 'vetted-once' : status;

/** The dates on which a vetting depends. */
export const VETTING_DATES = [
  'vettingExpiresOn',
  'registrationExpiresOn',
  'codeOfConductOn',
  'dataProtectionUntil',
  'conflictDeclaredOn',
] as const;
