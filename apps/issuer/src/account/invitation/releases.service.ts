import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, KeyFileCipher } from '@safeguard/platform';
import { markOf } from './address-mark.js';
import type { OnBehalfOf } from './case-access.client.js';
import { stateOf } from './invitation.js';
import type { AccountInvitationDto, ConfirmedPersonDto, ReleaseOutcome, ReleaseOutcomesDto } from './invitation.dto.js';
import { markReleased, waitingInvitations } from './invitation.queries.js';
import type { InvitationRow } from './invitation.queries.js';
import { INVITATION, Invitations } from './invitation.service.js';
import { notSecondApprover, PeopleClient } from './people.client.js';
import { WaitingAlert } from './waiting-alert.client.js';

const entryOf = (mark: string | undefined, organisation: string, roles: readonly string[]): string =>
  [mark, organisation, ...roles.toSorted()].join(' ');
const listedAs = ({ email, organisation, role, otherRoles }: ConfirmedPersonDto): string =>
  entryOf(markOf(email), organisation, [role, ...(otherRoles ?? [])]);

/** Lets an operator or senior officer, who is a different person from the inviter, confirm invitations by naming their addresses. */
@Injectable()
export class Releases {
  constructor(
    private readonly transactions: Transactions,
    private readonly invitations: Invitations,
    private readonly people: PeopleClient,
    private readonly alert: WaitingAlert,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
  ) {}

  async releaseOne(caller: Caller, who: OnBehalfOf, invitationId: string, email: string): Promise<AccountInvitationDto> {
    const sent = await this.transactions.run(caller, (tx) => this.invitations.lock(tx, caller, invitationId));
    const isSecond = await this.people.areDifferentPeople(sent, caller, who);
    const answer = await this.transactions.answer(caller, async (tx) => {
      const invitation = await this.invitations.lock(tx, caller, invitationId);
      if (!isSecond) throw notSecondApprover();
      if (stateOf(invitation, this.clock.now()) !== 'waiting') throw this.invitations.invitationOverProblem(invitation);
      if ((await this.addressMarkOf(invitation)) !== markOf(email))
        throw invalidField('#/email', 'address-invited', 'must be the address that the link was sent to');
      await this.release(tx, caller, invitation);
      return this.invitations.view(caller, { ...invitation, releasedBy: caller.userId });
    });
    await this.alert.update([sent], who);
    return answer;
  }

  /**
   * Confirms the waiting invitations that match the list. The role and organisation must match as well as the address, because the second
   * approver does not view each invitation.
   */
  async releaseListed(caller: Caller, who: OnBehalfOf, people: readonly ConfirmedPersonDto[]): Promise<ReleaseOutcomesDto> {
    const listed = people.map(listedAs);
    const outcomes = new Map<string, ReleaseOutcome>();
    const confirmed: { readonly entry: string; readonly invitation: InvitationRow }[] = [];
    for (const invitation of await this.transactions.run(caller, (tx) => waitingInvitations(tx, this.clock.now()))) {
      const entry = entryOf(await this.addressMarkOf(invitation), invitation.organisation, invitation.roles);
      if (!listed.includes(entry)) continue;
      if (await this.people.areDifferentPeople(invitation, caller, who)) confirmed.push({ entry, invitation });
      else outcomes.set(entry, 'own-invitation');
    }
    const answer = await this.transactions.answer(caller, async (tx) => {
      // Each list entry confirms only its newest matching invitation, because confirming two would give one person two accounts.
      for (const [entry, { invitationId }] of new Map(confirmed.map((each) => [each.entry, each.invitation]))) {
        const invitation = await this.invitations.lock(tx, caller, invitationId);
        if (stateOf(invitation, this.clock.now()) !== 'waiting') continue;
        await this.release(tx, caller, invitation);
        outcomes.set(entry, 'released');
      }
      const ofEach = listed.map((entry) => outcomes.get(entry) ?? 'no-match');
      // Audits the request even if nothing matched, because the response reveals which addresses were invited.
      const detail = { listed: listed.length, released: ofEach.filter((outcome) => outcome === 'released').length };
      await recordAudit(tx, { action: 'account.release-list', caller, subject: caller.organisation, detail }, this.clock.now());
      return { outcomes: ofEach };
    });
    await this.alert.update(
      confirmed.map(({ invitation }) => invitation),
      who,
    );
    return answer;
  }

  private async addressMarkOf({ sealed }: InvitationRow): Promise<string | undefined> {
    return ((await this.cipher.decrypt(INVITATION, '', sealed)) as { readonly address?: string }).address;
  }

  private async release(tx: Tx, caller: Caller, invitation: InvitationRow): Promise<void> {
    await markReleased(tx, invitation.invitationId, caller.userId);
    await this.invitations.record(tx, caller, 'account.release', invitation);
  }
}
