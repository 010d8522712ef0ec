/** Who looks after somebody that travels or has arrived. */
export interface FollowedCase {
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  /** null: nobody leads the person's case at present. */
  readonly partnerId: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}
