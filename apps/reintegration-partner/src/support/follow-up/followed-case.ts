/** A case whose person is travelling or has arrived, with the partner that looks after them. */
export interface FollowedCase {
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  /** Null if no partner currently leads the case. */
  readonly partnerId: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}
