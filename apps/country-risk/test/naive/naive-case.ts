import type { CodedPerson, EvidenceRecord, TravelWindow } from '@safeguard/contracts';

/** A case with everything written out; a fact that is absent nobody knows. */
export interface NaiveCase {
  readonly facts: Readonly<Record<string, string | number | undefined>>;
  /** Kinds that are valid on the planned date, whatever that is. */
  readonly listed: readonly string[];
  readonly evidence: readonly EvidenceRecord[];
  readonly persons: readonly CodedPerson[];
  readonly state?: string | undefined;
  readonly today: string;
  readonly window: TravelWindow | null;
  readonly destinationLevel: string;
  /** D1 … D10; one that is absent nobody knows. */
  readonly dimensions: Readonly<Record<string, string | undefined>>;
  /** Flags of the profile; one that is absent nobody knows. */
  readonly flags: Readonly<Record<string, string | undefined>>;
  readonly crises: readonly string[];
  /** Day on which a crisis began that lasts, or may. */
  readonly crisisNow: string | undefined;
  readonly confirmed: readonly string[];
}
