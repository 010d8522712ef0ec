import { api } from '../api/client.js';

/** The installation's referral mechanisms. They change only when intake restarts, and there may be none. */
export const useMechanisms = (isWanted = true) =>
  api.useQuery('get', '/api/referral-mechanisms', {}, { enabled: isWanted, staleTime: Infinity });

export const useHasMechanism = (isWanted = true): boolean => (useMechanisms(isWanted).data?.items.length ?? 0) > 0;
