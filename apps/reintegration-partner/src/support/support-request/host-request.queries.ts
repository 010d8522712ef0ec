import { HOST_AUTHORITY } from '@safeguard/contracts';
import type { HostProvider } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import { REQUEST_NUMBER } from './support-case.js';

export interface HostRequestState {
  readonly caseRef: string;
  readonly version: number;
  readonly requestNumber: string;
  readonly providers: HostProvider[];
  readonly nobodyFor: HostProvider['services'];
  readonly lost: boolean;
  readonly ended: boolean;
}

/** Returns the state of those cases that are host requests, each with a new version. It must run as the system, with the cases locked. */
export async function takeHostStates(tx: Tx, caseRefs: readonly string[]): Promise<HostRequestState[]> {
  const [rows] = await tx.query<[HostRequestState[], number]>(
    `UPDATE support_case c SET request_version = c.request_version + 1 FROM support_request r
     WHERE c.case_ref = ANY ($1) AND c.authority = $2 AND r.support_request_id = c.support_request_id
     RETURNING c.case_ref AS "caseRef", c.request_version AS version, ${REQUEST_NUMBER} AS "requestNumber", r.nobody_for AS "nobodyFor",
       c.support_lost AS lost, c.phase <> 'open' AS ended,
       (SELECT coalesce(jsonb_agg(jsonb_build_object('partnerId', k.partner_id, 'organisation', k.organisation, 'name', p.name,
           'services', k.services, 'phone', p.contact_phone,
           'places', (SELECT pl.premises FROM partner_place pl WHERE pl.partner_place_id = k.partner_place_id)) ORDER BY k.confirmation_id), '[]')
        FROM confirmation k JOIN partner p USING (partner_id) WHERE k.case_ref = c.case_ref AND k.state = 'standing') AS providers`,
    [caseRefs, HOST_AUTHORITY],
  );
  return rows;
}

/** Open host requests whose last day has passed. */
export function expiredHostRequests(tx: Tx, today: string, { limit, except }: Portion): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    `SELECT c.case_ref AS "caseRef" FROM support_case c JOIN support_request r USING (support_request_id)
     WHERE c.authority = '${HOST_AUTHORITY}' AND c.phase = 'open' AND r.latest < $1 AND c.case_ref <> ALL ($3) LIMIT $2`,
    [today, limit, except],
  );
}
