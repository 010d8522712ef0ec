import { Injectable } from '@nestjs/common';
import { ISSUER_ROLES_BY_ACCOUNT } from '@safeguard/contracts';
import { mayDoPart, refuseUnlessPerson } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { INVITED_ROLES } from './access.dto.js';
import type { AccessListView, InvitationDto } from './access.dto.js';
import { endAccess, endRequestsTo, grantAccess, hasAccessElsewhere, listAccess } from './access.queries.js';

/** The roles that represent the person against the authority. */
const REPRESENTING_ROLES: readonly string[] = ['representative', 'guardian'];

/**
 * The maximum number of accounts in one role. An alert addresses at most two invited roles and twenty recipients, so extra accounts, which
 * may be fictitious, could displace the real account.
 */
const MOST_IN_A_ROLE = 8;
const isFull = (role: string, invited: AccessListView['items']): boolean =>
  invited.filter((each) => each.role === role).length >= MOST_IN_A_ROLE;

/** Manages invitations. A user who supports one person is invited to that person's case and sees no other case. */
@Injectable()
export class AccessService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly states: CaseStateService,
  ) {}

  /**
   * Throws `separation-of-duties` (403) for a self-invitation, because nobody may be on both sides of a case. Throws `too-many-let-in`
   * (409) if the role is full.
   */
  invite(caller: Caller, caseRef: string, dto: InvitationDto): Promise<CaseAnswer> {
    if (dto.userId === caller.userId) {
      const refusals = ['own-invitation'];
      throw new Problem('separation-of-duties', 403, 'You cannot give yourself access to a case that you work on.', { refusals });
    }
    return this.cases.perform(caller, { caseRef, right: 'return.invite' }, async (tx, snapshot, now) => {
      const { userId, role, ...details } = dto;
      const invited = await listAccess(tx, snapshot.returnId);
      if (isFull(role, invited) && !invited.some((each) => each.userId === userId && each.role === role))
        throw new Problem(
          'too-many-let-in',
          409,
          'The case has the maximum number of people in this role. Revoke one person’s access first.',
        );
      await this.acts.record(tx, snapshot, {
        kind: 'invite',
        caller,
        right: 'return.invite',
        details,
        payload: { role },
        logged: { account: userId },
      });
      await grantAccess(tx, snapshot.returnId, userId, role, caller.userId, now);
      await this.states.announceInvited(tx, snapshot.caseRef, now);
      return { result: {} };
    });
  }

  /**
   * Ends an invitation, or throws `not-found` (404) if there is none. Only a human senior officer can revoke a representative's or
   * guardian's access (`senior-required` or `human-decision`, 403). The monitor is then alerted (AL-31).
   */
  end(caller: Caller, caseRef: string, dto: InvitationDto): Promise<CaseAnswer> {
    const representsPerson = REPRESENTING_ROLES.includes(dto.role);
    return this.cases.perform(caller, { caseRef, right: 'return.end-access' }, async (tx, snapshot, now) => {
      if (representsPerson) refuseUnlessPerson(caller);
      if (representsPerson && !mayDoPart('show-out', caller.roles))
        throw new Problem('senior-required', 403, 'Only a senior officer may revoke the access of a representative or guardian.');
      return { result: {}, alerts: await this.revoke(tx, caller, snapshot, dto, now) };
    });
  }

  /** Ends an invitation within an action on its case, and returns the alerts to send. Checks no permissions. */
  async revoke(tx: Tx, caller: Caller, snapshot: CaseSnapshot, { userId, role, ...details }: InvitationDto, now: Date): Promise<object[]> {
    if (!(await endAccess(tx, snapshot.returnId, userId, role, now))) {
      throw new Problem('not-found', 404, 'There is no such invitation to this case.');
    }
    const endedRequests = await endRequestsTo(tx, snapshot.returnId, ISSUER_ROLES_BY_ACCOUNT[role] ?? [], now);
    const { actId } = await this.acts.record(tx, snapshot, {
      kind: 'end-invitation',
      caller,
      // The audit log uses one action name for every change of access.
      right: 'return.invite',
      details,
      payload: { role },
      logged: { account: userId, endedRequests },
    });
    await this.states.announceInvited(tx, snapshot.caseRef, now);
    return REPRESENTING_ROLES.includes(role) ? [raisedAlert('AL-31', snapshot, { at: now, subject: subjectOf(actId) })] : [];
  }

  list(caller: Caller, caseRef: string): Promise<AccessListView> {
    return this.transactions.run(caller, async (tx) => {
      const { returnId, state } = await requireVisibleCase(tx, caller, caseRef, 'return.read-access');
      const items = await listAccess(tx, returnId);
      const fullRoles = INVITED_ROLES.filter((role) => isFull(role, items));
      return { items, fullRoles, isDraft: state === 'draft' };
    });
  }

  isElsewhere(caller: Caller, caseRef: string, userId: string): Promise<boolean> {
    return this.transactions.run(caller, async (tx) => {
      const { returnId } = await requireVisibleCase(tx, caller, caseRef, 'return.read-access');
      return hasAccessElsewhere(tx, returnId, userId);
    });
  }
}
