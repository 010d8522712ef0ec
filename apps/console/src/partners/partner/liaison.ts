import { useMe } from '../../shared/app/person.js';

export const useIsLiaison = (): boolean => useMe().roles.includes('partner-liaison');

/** Where a request is opened. Several partners of a liaison may be asked for the same one, so the address says whose it is. */
export function useAddressOfRequest(): (supportRequestId: string, partnerId: string | null) => string {
  const isLiaison = useIsLiaison();
  return (id, partnerId) => `/requests/${id}${isLiaison && partnerId !== null ? `?partner=${partnerId}` : ''}`;
}
