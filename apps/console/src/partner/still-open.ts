import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { client } from '../api/client.js';
import { isRefused } from '../api/forget-refused.js';
import { hear } from '../api/live.js';

const ASKED_EVERY_MS = 30_000;

interface Props {
  readonly caseRef: string;
  /** Of the handover that is shown. What was opened in an emergency has none: it goes when the partner is out of the case. */
  readonly extent?: string;
}

/**
 * Stands beside a name that a partner is shown. No event reaches one that is barred, and each reading of the name is on record: so this
 * asks what is no reading, and has the case fetched anew only when the answer differs. Without an answer the name stays.
 */
export function StillOpen({ caseRef, extent }: Props): null {
  const queries = useQueryClient();
  useEffect(() => {
    const ask = async (): Promise<void> => {
      const { data, error } = await client.GET('/api/returns/{caseRef}/handover/extent', { params: { path: { caseRef } } });
      const hasChanged = data === undefined ? isRefused(error) : extent !== undefined && data.extent !== extent;
      if (hasChanged) await hear(queries, { caseRef });
    };
    const asking = setInterval(() => void ask().catch(() => undefined), ASKED_EVERY_MS);
    return () => clearInterval(asking);
  }, [queries, caseRef, extent]);
  return null;
}
