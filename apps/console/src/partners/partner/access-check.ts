import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent } from 'react';
import { client } from '../../shared/api/client.js';
import { isRefused } from '../../shared/api/forget-refused.js';
import { hear } from '../../shared/api/live.js';

const ASKED_EVERY_MS = 30_000;

interface Props {
  readonly caseRef: string;
  /** Of the handover that is shown. */
  readonly extent?: string;
  /** Whose names an emergency shows. */
  readonly inEmergency?: readonly string[];
}

/**
 * Stands beside a name that a partner is shown. No event reaches one that is barred, and each reading of the name is on record: so this
 * asks what is no reading, and has the case fetched anew only when the answer differs. Without an answer the name stays.
 */
export function AccessCheck({ caseRef, extent, inEmergency = [] }: Props): null {
  const queries = useQueryClient();
  const ask = useEffectEvent(async (): Promise<void> => {
    const ofCase = { params: { path: { caseRef } } };
    const { data, error } = await client.GET('/api/returns/{caseRef}/handover/extent', ofCase);
    if (data === undefined && !isRefused(error)) return;
    // Forgotten first: reading it anew takes a fresh sign-in, and the names would stay until then.
    if (inEmergency.some((personRef) => data?.inEmergency.includes(personRef) !== true))
      void queries.resetQueries({ queryKey: ['get', '/api/returns/{caseRef}/emergency-access', ofCase] });
    if (data === undefined || (extent !== undefined && data.extent !== extent)) await hear(queries, { caseRef });
  });
  useEffect(() => {
    const asking = setInterval(() => void ask().catch(() => undefined), ASKED_EVERY_MS);
    return () => clearInterval(asking);
  }, []);
  return null;
}
