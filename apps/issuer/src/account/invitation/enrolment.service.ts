import { Injectable } from '@nestjs/common';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId, KeyFileCipher } from '@safeguard/platform';
import type { Account } from '../account.js';
import { Accounts } from '../accounts.service.js';
import { Ceremonies } from '../../credential/ceremonies.service.js';
import { Credentials } from '../../credential/credentials.service.js';
import { OneTimeCodes } from '../../credential/one-time-codes.service.js';
import type { NewAuthenticator } from '../../credential/one-time-codes.service.js';
import { Passkeys } from '../../credential/passkeys.service.js';
import type { PasskeyChallenge } from '../../credential/passkeys.service.js';
import { digestOf, newSecret } from '../../credential/secrets.js';
import { IssuerConfig } from '../../issuer.config.js';
import { OpenSessions } from '../../session/open-sessions.service.js';
import { findBySecret, insertInvitation, lockInvitation, lockLinksOf, markAccepted, revokeUnused } from './invitation.queries.js';
import type { InvitationRow } from './invitation.queries.js';
import { INVITATION } from './invitation.service.js';
import { stateOf } from './invitation.js';
import type { Invitation, InvitationState } from './invitation.js';

/** The result of looking up a link: an open invitation, or the reason why the link does not work. */
export type LinkLookup =
  | { readonly state: 'open'; readonly invitation: Invitation; readonly name: string }
  | { readonly state: Exclude<InvitationState, 'open'> | 'unknown' };

/** An authenticator app that is being set up, until its first code proves that it works. */
export interface Preparation {
  readonly ceremony: string;
  readonly authenticator: NewAuthenticator;
  readonly address: string;
}

const RENEWAL_MS = 900_000;

/** Lets the holder of a link set up their credentials, which uses up the link. */
@Injectable()
export class Enrolment {
  constructor(
    private readonly transactions: Transactions,
    private readonly accounts: Accounts,
    private readonly credentials: Credentials,
    private readonly passkeys: Passkeys,
    private readonly codes: OneTimeCodes,
    private readonly ceremonies: Ceremonies,
    private readonly sessions: OpenSessions,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
    private readonly config: IssuerConfig,
  ) {}

  /** Looking up a link does not use it up, because mail scanners open links too. */
  async lookUp(secret: string): Promise<LinkLookup> {
    const row = await this.transactions.run(SYSTEM, (tx) => findBySecret(tx, digestOf(secret)));
    if (row === undefined) return { state: 'unknown' };
    const state = stateOf(row, this.clock.now());
    if (state !== 'open') return { state };
    const { name = '' } = (await this.cipher.decrypt(INVITATION, '', row.sealed)) as { readonly name?: string };
    return { state, invitation: row, name };
  }

  async askForPasskey({ accountId }: Invitation, name: string): Promise<PasskeyChallenge | undefined> {
    return this.passkeys.arePossible ? this.passkeys.askToRegister(accountId, name || 'Return Safeguard') : undefined;
  }

  /**
   * Enrols a passkey and returns the account's recovery codes. Returns undefined if the passkey's response is invalid or the link was used
   * meanwhile.
   */
  async byPasskey(invitation: Invitation, name: string, ceremony: string, answer: string): Promise<string[] | undefined> {
    const passkey = await this.passkeys.registered(invitation.accountId, ceremony, answer);
    if (passkey === undefined) return undefined;
    return this.redeem(invitation, name, (tx) => this.passkeys.add(tx, invitation.accountId, passkey));
  }

  async prepareCodes(invitation: Invitation, name: string, authenticator = this.codes.prepare()): Promise<Preparation> {
    const ceremony = await this.ceremonies.begin(`authenticator:${invitation.accountId}`, { authenticator, name });
    return { ceremony, authenticator, address: this.codes.address(authenticator, name) };
  }

  /**
   * Enrols the invited person with an authenticator app. After a wrong code it returns a new preparation, so that the person can try again
   * with the same app.
   */
  async byCode(invitation: Invitation, ceremony: string, code: string): Promise<string[] | Preparation | undefined> {
    const prepared = (await this.ceremonies.take(`authenticator:${invitation.accountId}`, ceremony)) as
      | { readonly authenticator: NewAuthenticator; readonly name: string }
      | undefined;
    if (prepared === undefined) return undefined;
    const { authenticator, name } = prepared;
    const counter = this.codes.counterOf(authenticator.secret, code);
    if (counter === null) return this.prepareCodes(invitation, name, authenticator);
    return this.redeem(invitation, name, (tx) => this.codes.add(tx, invitation.accountId, authenticator, counter));
  }

  /** Exchanges a recovery code for a 15-minute link to set the account up again. Returns undefined for an invalid code. */
  recover(typed: string): Promise<string | undefined> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const accountId = await this.credentials.takeRecoveryCode(tx, typed);
      const account = accountId === undefined ? undefined : await this.accounts.findActiveIn(tx, accountId);
      if (account === undefined) return undefined;
      const secret = newSecret();
      const now = this.clock.now();
      const row: Omit<InvitationRow, 'releasedBy' | 'acceptedAt' | 'revokedAt'> = {
        ...account,
        roles: account.roles as Invitation['roles'],
        invitationId: newId(),
        renews: true,
        caseRef: null,
        referralId: null,
        invitedBy: this.userIdOf(account.accountId),
        invitedPerson: null,
        invitedAt: now,
        expiresAt: new Date(now.getTime() + RENEWAL_MS),
        needsRelease: false,
        sealed: await this.cipher.encrypt(INVITATION, '', { name: account.name }),
      };
      await insertInvitation(tx, digestOf(secret), row);
      await this.record(tx, 'account.recover', row);
      return secret;
    });
  }

  /**
   * Stores the account, credential and recovery codes, and uses up the link, in one commit. Only one of several concurrent attempts
   * succeeds.
   */
  private redeem(invitation: Invitation, name: string, add: (tx: Tx) => Promise<void>): Promise<string[] | undefined> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const { invitationId, accountId, organisation, roles, invitedOrganisation, renews } = invitation;
      const now = this.clock.now();
      await lockLinksOf(tx, accountId);
      const row = await lockInvitation(tx, invitationId);
      if (row === undefined || stateOf(row, now) !== 'open') return undefined;
      const { mailbox } = (await this.cipher.decrypt(INVITATION, '', row.sealed)) as Pick<Account, 'mailbox'>;
      if (!renews) await this.accounts.create(tx, { accountId, organisation, roles, invitedOrganisation, name, mailbox, createdAt: now });
      else if ((await this.accounts.findActiveIn(tx, accountId)) === undefined) return undefined;
      // Deletes the old credentials and ends all sessions, because someone who has the lost phone may be signed in with it.
      await this.credentials.deleteAll(tx, accountId);
      await this.sessions.endAllOf(tx, accountId);
      if (renews) await this.accounts.markRenewed(tx, accountId);
      await add(tx);
      await markAccepted(tx, invitationId, now);
      // Revokes the account's unused links, because someone who has the lost recovery codes may have created a recovery link or invited
      // themselves.
      const userId = this.userIdOf(accountId);
      if (renews) await revokeUnused(tx, { organisation, userId }, userId, now);
      await this.record(tx, renews ? 'account.renew' : 'account.accept', row);
      return this.credentials.newRecoveryCodes(tx, accountId);
    });
  }

  private userIdOf(accountId: string): string {
    return `${this.config.ISSUER_URL}|${accountId}`;
  }

  private async record(
    tx: Tx,
    action: string,
    { accountId, organisation, roles }: Pick<Invitation, 'accountId' | 'organisation' | 'roles'>,
  ): Promise<void> {
    const caller = { userId: this.userIdOf(accountId), organisation, roles };
    await recordAudit(tx, { action, caller, subject: accountId, detail: {} }, this.clock.now());
  }
}
