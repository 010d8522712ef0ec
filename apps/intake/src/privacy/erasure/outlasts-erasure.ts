import { ArrivalConfirmed, ArrivalMissed, ConcernRaised, FollowUpRecorded, PartnerBarred } from '@safeguard/contracts';

const PROTECTING = [ArrivalConfirmed, ArrivalMissed, ConcernRaised, FollowUpRecorded, PartnerBarred];

/** What may halt her family or another file of hers, or keep a partner from them. Whether it does shows only when it is handled. */
export const outlastsErasure = (type: string): boolean => PROTECTING.some((message) => message.type === type);
