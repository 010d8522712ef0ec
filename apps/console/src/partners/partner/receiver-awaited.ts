import { api } from '../../shared/api/client.js';
import { useIsLiaison } from './liaison.js';
import type { SupportRequest } from './support-request.js';

/** Whether a booked departure waits for this partner, as the lead, to accept another receiver or arrival point. */
export function useIsReceiverAwaited({ caseRef, confirmation, bookedArrival, hasLeft }: SupportRequest): boolean {
  const leadsBookedReturn = !useIsLiaison() && confirmation?.lead === true && bookedArrival != null && hasLeft !== true;
  const enabled = leadsBookedReturn && caseRef !== undefined;
  const extent = api.useQuery(
    'get',
    '/api/returns/{caseRef}/handover/extent',
    { params: { path: { caseRef: caseRef ?? '' } } },
    { enabled },
  );
  return enabled && extent.data?.receiverAwaited === true;
}
