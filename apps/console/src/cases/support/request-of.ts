import { api } from '../../shared/api/client.js';

interface RequestOf {
  /** undefined before the first review is done. */
  readonly requestId: string | undefined;
  readonly error: unknown;
}

/** The request for support that a case has now. */
export function useRequestOf(caseRef: string): RequestOf {
  const requests = api.useQuery('get', '/api/support-requests', { params: { query: { caseRef } } });
  return { requestId: requests.data?.items.at(-1)?.supportRequestId, error: requests.error };
}
