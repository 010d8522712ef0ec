import type { Facts } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export interface SealedPerson {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
  readonly relation: string | null;
  readonly ageBand: string;
  /** null: nothing is known, the person was erased, or has not agreed to be named to the partner. */
  readonly sealed: Buffer | null;
}

export interface HandoverFile {
  /** The partner keeps a standing confirmation open for this case; whether it leads. null: none. */
  readonly leads: boolean | null;
  readonly shareWithPartner: string | null;
  /** Newest CN-02 of the principal, a no on another file included: null where nobody recorded one. */
  readonly consentGiven: boolean | null;
  /** Coded facts, and whether the person agreed that the partner knows what happened to her or him (CN-04). */
  readonly facts: Facts;
  readonly historyConsented: boolean;
  readonly languages: readonly string[];
  readonly persons: readonly SealedPerson[];
  readonly services: readonly string[];
}

/** What the leading partner is handed: its own promise, and of the case what the database tells it (`handover_facts`, `handover_persons`). */
export async function handoverFile(tx: Tx, returnId: string, organisation: string): Promise<HandoverFile> {
  const [file] = await tx.query<Omit<HandoverFile, 'persons'>[]>(
    `WITH own AS (SELECT lead, services FROM support_confirmation WHERE return_id = $1 AND status = 'standing' AND organisation = $2)
     SELECT f.*, (SELECT bool_or(lead) FROM own) AS leads, ARRAY(SELECT DISTINCT unnest(services) FROM own ORDER BY 1) AS services
       FROM handover_facts($1) f`,
    [returnId, organisation],
  );
  if (file === undefined)
    return {
      leads: null,
      shareWithPartner: null,
      consentGiven: null,
      facts: {},
      historyConsented: false,
      languages: [],
      persons: [],
      services: [],
    };
  return { ...file, persons: await tx.query<SealedPerson[]>('SELECT * FROM handover_persons($1)', [returnId]) };
}

export interface HandedDeparture {
  readonly departureId: string;
  readonly journeyId?: string | null;
}

export async function handedDeparture(tx: Tx, returnId: string): Promise<HandedDeparture | null> {
  return (await tx.query<HandedDeparture[]>('SELECT * FROM handover_departure($1)', [returnId]))[0] ?? null;
}

/** `sealed`: the words of the act, of which the partner is told the place alone. */
export interface SealedDiversion {
  readonly actId: string;
  readonly sealed: Buffer | null;
  readonly scheduledArrivalAt: Date;
}

/** The last one of this departure. */
export async function handedDiversion(tx: Tx, returnId: string, departureId: string): Promise<SealedDiversion | null> {
  return (await tx.query<SealedDiversion[]>('SELECT * FROM handover_diversion($1, $2)', [returnId, departureId]))[0] ?? null;
}
