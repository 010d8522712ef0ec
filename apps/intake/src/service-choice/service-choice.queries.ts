import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

interface RecordedChoice {
  readonly service: ServiceCode;
  readonly isAccepted: boolean;
  /** No later choice about the same service stands. */
  readonly isNewest: boolean;
}

/** The choice that an act recorded, if it recorded one. */
export async function choiceOf(tx: Tx, returnId: string, actId: string): Promise<RecordedChoice | undefined> {
  const [choice] = await tx.query<RecordedChoice[]>(
    `SELECT c.service, c.choice = 'accepted' AS "isAccepted", NOT EXISTS (
              SELECT FROM service_choice x WHERE x.return_id = c.return_id AND x.service = c.service AND x.chosen_at > c.chosen_at
                 AND NOT EXISTS (SELECT FROM act r WHERE r.return_id = x.return_id AND r.retracts = x.act_id)) AS "isNewest"
       FROM service_choice c WHERE c.return_id = $1 AND c.act_id = $2`,
    [returnId, actId],
  );
  return choice;
}
