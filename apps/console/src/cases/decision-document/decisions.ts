import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { DECISION_READERS } from './readers.js';

/** Fetches the case's approvals and refusals, newest first, if the user may read their documents. */
export function useDecisions(caseRef: string) {
  const enabled = useMe().roles.some((role) => DECISION_READERS.includes(role));
  return api.useQuery('get', '/api/returns/{caseRef}/decision-records', { params: { path: { caseRef } } }, { enabled });
}
