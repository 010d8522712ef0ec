import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { HOUR_MS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, AuditEntry, Tx } from '@safeguard/persistence';
import { CannotDecrypt, Clock, Problem, KeyFileCipher, SystemClock } from '@safeguard/platform';
import { createHash } from 'node:crypto';
import { DataSource } from 'typeorm';
import { GatewayConfig } from '../gateway.config.js';
import { hashOf, newSecret } from './secrets.js';
import * as queries from './session.queries.js';
import type { EndedSession, Limits, SessionRow } from './session.queries.js';

/** An issuer's tokens. They never leave the server. */
export interface Tokens {
  readonly accessToken: string;
  readonly refreshToken?: string;
}

/** The origin of a request. It is passed explicitly, because the gateway enters no trace context. */
export interface RequestOrigin {
  /** The request's network, for the audit log. */
  readonly client?: string | undefined;
}

/** The user and tokens with which a session begins. */
export interface SessionStart extends RequestOrigin {
  readonly caller: Caller;
  readonly issuerSession: string | undefined;
  readonly tokens: Tokens;
  readonly tokenExpiresAt: Date;
  /** When the user authenticated at the issuer, in seconds since 1970. */
  readonly provedAt: number;
  /** When the user was sent to the issuer, in real time. */
  readonly sentAt: Date;
  /** Whether a signed-in user authenticated again. */
  readonly isStepUp: boolean;
}

/** A valid session with its decrypted content. It also serves as the user's access context for the audit log. */
export interface OpenSession extends Omit<SessionRow, 'sealed'>, AccessContext, RequestOrigin {
  readonly secret: string;
  readonly hash: Buffer;
  readonly tokens: Tokens;
}

/** The target of an issuer's logout: either one session at the issuer, or an account. */
export interface IssuerLogout {
  readonly sid?: string;
  readonly sub?: string;
}

/** Why a session ended. `renewal` means that its issuer gives no more tokens. */
type Cause = 'sign-out' | 'sign-out-everywhere' | 'next-sign-in' | 'issuer' | 'renewal' | 'time';

type EncryptedContent = Tokens & Pick<AccessContext, 'organisation' | 'roles'>;
type EncryptionBinding = Pick<OpenSession, 'secret' | 'issuer' | 'userId' | 'endsAt'>;

/**
 * Binds the encryption to these fields. An attacker who can write to the row then cannot send its refresh token to another issuer or extend
 * the session.
 */
const boundTo = ({ secret, issuer, userId, endsAt }: EncryptionBinding): string => JSON.stringify([secret, issuer, userId, endsAt]);

const PURPOSE = 'session';
/** The last-seen time is updated at most this often, so that not every request writes. */
const SEEN_STEP_MS = 60_000;
const PURGE_BATCH_SIZE = 1_000;
/** How long logouts are kept, which is well over the ten minutes that a sign-in may take. */
const LOGOUT_RETENTION_MS = HOUR_MS;

const nameAtIssuer = (issuer: string, sid: string): string => JSON.stringify([issuer, sid]);

export const sessionEnded = (): Problem =>
  new Problem('session-ended', 401, 'You have signed out, or your session has expired. Sign in again.').withHeaders({
    'www-authenticate': 'Bearer realm="safeguard"',
  });

export const isSessionEnded = (error: unknown): boolean => error instanceof Problem && error.slug === 'session-ended';

/** Identifies a session in the audit log, without revealing its row or its cookie. */
const auditIdOf = (hash: Buffer): string => createHash('sha256').update(hash).digest('hex').slice(0, 16);

const signOutEntries = (by: AccessContext & RequestOrigin, cause: Cause, ended: readonly EndedSession[]): AuditEntry[] =>
  ended.map(({ hash, userId }) => ({
    action: 'account.sign-out',
    caller: by,
    subject: userId,
    detail: { session: auditIdOf(hash), cause, client: by.client },
  }));

/** Stores browser sessions in the gateway's database, so that every replica knows them. The start and end of each are audited. */
@Injectable()
export class Sessions {
  // Uses real time even in tests with an adjustable clock, because it is compared with issuers' timestamps.
  private readonly issuersClock = new SystemClock();

  constructor(
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
    private readonly config: GatewayConfig,
    private readonly transactions: Transactions,
    @InjectDataSource() private readonly database: DataSource,
  ) {}

  /**
   * Starts a session under a new id and replaces the browser's previous session, so that no session id survives a sign-in. Returns
   * undefined if the user has signed out everywhere since authenticating, or if the issuer logged them out during the sign-in.
   */
  async begin(
    { caller, tokens, provedAt, sentAt, isStepUp, client, ...rest }: SessionStart,
    previous: Buffer | undefined,
  ): Promise<string | undefined> {
    const secret = newSecret();
    const hash = hashOf(secret);
    const now = this.clock.now();
    const { userId, issuer, acr = [] } = caller;
    const endsAt = new Date(now.getTime() + this.config.GATEWAY_SESSION_ABSOLUTE_SECONDS * 1_000);
    const row = {
      ...rest,
      userId,
      issuer,
      hash,
      sealed: await this.encrypt({ secret, issuer, userId, endsAt }, tokens, caller),
      startedAt: now,
      lastSeenAt: now,
      endsAt,
    };
    const action = isStepUp ? 'account.step-up' : 'account.sign-in';
    const names = rest.issuerSession === undefined ? [userId] : [userId, nameAtIssuer(issuer, rest.issuerSession)];
    return this.transactions.run(caller, async (tx) => {
      for (const name of names) await queries.lockSignIns(tx, name);
      if (await asSystem(tx, () => queries.isLoggedOutSince(tx, names.map(hashOf), sentAt))) return undefined;
      if (await queries.isSignedOutSince(tx, userId, provedAt)) return undefined;
      const ended = previous === undefined ? [] : await queries.deleteSession(tx, previous);
      await queries.insertSession(tx, row);
      const begun = { action, caller, subject: userId, detail: { session: auditIdOf(hash), acr, client } };
      await recordAudit(tx, [...signOutEntries({ ...caller, client }, 'next-sign-in', ended), begun], now);
      return secret;
    });
  }

  /** Loads the session of this secret. Throws 401 `session-ended` if there is no valid one. */
  async load(secret: string): Promise<OpenSession> {
    const hash = hashOf(secret);
    const row = await queries.findSession(this.database.manager, hash, this.limits());
    if (row === undefined) throw sessionEnded();
    try {
      const { organisation, roles, ...tokens } = (await this.cipher.decrypt(
        PURPOSE,
        boundTo({ ...row, secret }),
        row.sealed,
      )) as EncryptedContent;
      return { ...row, organisation, roles, secret, hash, tokens };
    } catch (error) {
      if (error instanceof CannotDecrypt) throw sessionEnded();
      throw error;
    }
  }

  private encrypt(session: EncryptionBinding, tokens: Tokens, { organisation, roles }: AccessContext): Promise<string> {
    return this.cipher.encrypt(PURPOSE, boundTo(session), { ...tokens, organisation, roles } satisfies EncryptedContent);
  }

  /** Records user activity. A page's automatic requests do not count. */
  async touch({ hash, lastSeenAt }: OpenSession): Promise<void> {
    const now = this.clock.now();
    if (now.getTime() - lastSeenAt.getTime() >= SEEN_STEP_MS) await queries.touchSession(this.database.manager, hash, now);
  }

  claimRefresh({ hash, tokenExpiresAt }: OpenSession, leaseMs: number): Promise<boolean> {
    const now = this.clock.now();
    return queries.claimRefresh(this.database.manager, hash, tokenExpiresAt, now, new Date(now.getTime() + leaseMs));
  }

  releaseRefresh({ hash }: OpenSession): Promise<void> {
    return queries.releaseRefresh(this.database.manager, hash);
  }

  /** Stores renewed tokens. `caller` is the identity in the new tokens, whose roles may have changed. */
  async storeTokens(session: OpenSession, tokens: Tokens, expiresAt: Date, caller: AccessContext): Promise<void> {
    await queries.storeTokens(this.database.manager, session.hash, await this.encrypt(session, tokens, caller), expiresAt);
  }

  /** Ends a session because its user signs out or its issuer no longer renews it. */
  async end(session: OpenSession, cause: 'sign-out' | 'renewal'): Promise<void> {
    await this.endSessions(cause === 'renewal' ? SYSTEM : session, cause, (tx) => queries.deleteSession(tx, session.hash));
  }

  /**
   * Ends all of a user's sessions, on every device, and returns their hashes. The issuer may still remember those devices, so none can
   * start another session without a new authentication.
   */
  endAllOf(session: OpenSession): Promise<Buffer[]> {
    return this.endSessions(session, 'sign-out-everywhere', async (tx) => {
      await queries.lockSignIns(tx, session.userId);
      await queries.storeSignOut(tx, session.userId, this.issuersClock.now());
      return queries.deleteSessionsOfUser(tx, session.userId);
    });
  }

  /**
   * Ends the gateway's sessions after an issuer logs out a session or an account. The logout also applies to sign-ins in progress. The
   * issuer decides whether later sign-ins succeed.
   */
  endForIssuer(issuer: string, { sid, sub = '' }: IssuerLogout): Promise<Buffer[]> {
    const name = sid === undefined ? `${issuer}|${sub}` : nameAtIssuer(issuer, sid);
    return this.endSessions(SYSTEM, 'issuer', async (tx) => {
      await queries.lockSignIns(tx, name);
      await queries.storeLogout(tx, hashOf(name), this.issuersClock.now());
      return sid === undefined ? queries.deleteSessionsOfUser(tx, name) : queries.deleteSessionsOfIssuer(tx, issuer, sid);
    });
  }

  private endSessions(by: AccessContext & RequestOrigin, cause: Cause, remove: (tx: Tx) => Promise<EndedSession[]>): Promise<Buffer[]> {
    return this.transactions.run(by, async (tx) => {
      const ended = await remove(tx);
      await recordAudit(tx, signOutEntries(by, cause, ended), this.clock.now());
      return ended.map(({ hash }) => hash);
    });
  }

  /** Audits the refusal of a known user. If the user tried to replace a different account, `subject` is that account. */
  async recordRefusal(who: AccessContext & RequestOrigin, reason: string, subject = who.userId): Promise<void> {
    const entry = { action: 'account.refuse', caller: who, subject, detail: { reason, client: who.client } };
    await this.transactions.run(who, (tx) => recordAudit(tx, entry, this.clock.now()));
  }

  activeAmong(hashes: readonly Buffer[]): Promise<Buffer[]> {
    return queries.activeSessions(this.database.manager, hashes, this.limits());
  }

  async purge(): Promise<number> {
    const before = new Date(this.issuersClock.now().getTime() - LOGOUT_RETENTION_MS);
    await this.transactions.run(SYSTEM, (tx) => queries.purgeLogouts(tx, before));
    return (await this.endSessions(SYSTEM, 'time', (tx) => queries.purgeSessions(tx, this.limits(), PURGE_BATCH_SIZE))).length;
  }

  /** Returns the seconds until the session's idle timeout and its absolute end. */
  secondsLeft({ lastSeenAt, endsAt }: OpenSession): { readonly idle: number; readonly absolute: number } {
    const now = this.clock.now().getTime();
    const absolute = Math.floor((endsAt.getTime() - now) / 1_000);
    const idle = Math.floor((lastSeenAt.getTime() - now) / 1_000) + this.config.GATEWAY_SESSION_IDLE_SECONDS;
    return { idle: Math.min(idle, absolute), absolute };
  }

  private limits(): Limits {
    const now = this.clock.now();
    return { now, seenAfter: new Date(now.getTime() - this.config.GATEWAY_SESSION_IDLE_SECONDS * 1_000) };
  }
}
