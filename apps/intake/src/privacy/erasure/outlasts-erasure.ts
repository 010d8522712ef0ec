import { ArrivalConfirmed, ArrivalMissed, ArrivalRetracted, ConcernRaised, FollowUpRecorded, PartnerBarred } from '@safeguard/contracts';

const PROTECTING = [ArrivalConfirmed, ArrivalMissed, ArrivalRetracted, ConcernRaised, FollowUpRecorded, PartnerBarred];

/**
 * Whether a dead letter of this type is kept after an erasure. The message may put the person's family or linked case on hold, or bar a
 * partner from those cases, which is known only once it is handled.
 */
export const outlastsErasure = (type: string): boolean => PROTECTING.some((message) => message.type === type);
