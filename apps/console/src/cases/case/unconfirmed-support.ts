import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { isAuthority } from '../officer/worklist-filter.js';
import type { PlannedReturn } from './planned-return.js';

/** The partner's answer changes nothing of the return, so no news of it need come. */
const ASKED_EVERY_MS = 15_000;

/** Required help whose promise awaits the partner's word. The return itself calls it confirmed, until a signature or departure is refused. */
export function useHelpInDoubt({ caseRef, support }: Pick<PlannedReturn, 'caseRef' | 'support'>) {
  const { roles } = useMe();
  const enabled = support !== null && (isAuthority(roles) || roles.includes('monitor'));
  const query = api.useQuery(
    'get',
    '/api/support-requests',
    { params: { query: { caseRef } } },
    {
      enabled,
      refetchInterval: ({ state }) => ((state.data?.servicesInDoubt ?? []).length > 0 ? ASKED_EVERY_MS : false),
    },
  );
  const inDoubt: readonly string[] = (query.data?.servicesInDoubt ?? []).filter((code) => support?.required.includes(code));
  return { inDoubt, isUnchecked: enabled && !query.isSuccess, query };
}

/** With the obstacle that the attempt would meet. */
export const withDoubt = <T extends { readonly obstacles: readonly object[] }>(ahead: T, inDoubt: readonly string[]): T =>
  inDoubt.length === 0 ? ahead : { ...ahead, obstacles: [...ahead.obstacles, { guard: 'G-10', code: 'promise-in-doubt' }] };
