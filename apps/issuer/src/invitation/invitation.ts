import type { Role } from '@safeguard/contracts';

/** A link for one person, and what they become by it. */
export interface Invitation {
  readonly invitationId: string;
  readonly accountId: string;
  readonly renews: boolean;
  readonly organisation: string;
  readonly roles: readonly Role[];
  readonly caseRef: string | null;
  readonly referralId: string | null;
  readonly invitedBy: string;
  /** Mark of the person behind that account, where their issuer gives one. */
  readonly invitedPerson: string | null;
  readonly invitedOrganisation: string;
  readonly invitedAt: Date;
  readonly expiresAt: Date;
  readonly needsRelease: boolean;
  readonly releasedBy: string | null;
  readonly acceptedAt: Date | null;
  readonly revokedAt: Date | null;
}

export const INVITATION_STATES = ['waiting', 'open', 'accepted', 'revoked', 'expired'] as const;
export type InvitationState = (typeof INVITATION_STATES)[number];

/** `waiting`: for a second operator. Only an open one does anything. */
export function stateOf(invitation: Invitation, now: Date): InvitationState {
  if (invitation.acceptedAt !== null) return 'accepted';
  if (invitation.revokedAt !== null) return 'revoked';
  if (invitation.expiresAt <= now) return 'expired';
  return invitation.needsRelease && invitation.releasedBy === null ? 'waiting' : 'open';
}
