import { Injectable, Logger } from '@nestjs/common';
import { accountMark } from '@safeguard/contracts';
import { TokenVerifier } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Clock, Problem, SystemClock } from '@safeguard/platform';
import { decodeJwt } from 'jose';
import type { JWTPayload } from 'jose';
import * as oidc from 'openid-client';
import { GatewayConfig } from '../gateway.config.js';
import { Sessions } from '../session/session.service.js';
import type { From, OpenSession } from '../session/session.service.js';
import { issuerErrorOf } from './issuer-error.js';
import { issuerIsAway, SignInIssuers } from './issuers.client.js';
import type { SignInIssuer } from './issuers.client.js';
import { PendingSignIns } from './pending.service.js';
import type { PendingSignIn } from './pending.service.js';
import { SIGN_IN_REFUSALS } from './sign-in-refusal.js';
import type { SignInRefusal } from './sign-in-refusal.js';

/** Used when an issuer does not say how long its token serves. */
const SHORT_LIFE_S = 60;

/** A session, and where its browser wanted to go; or the issuer's address, where its person has to prove anew who they are. */
type Finished = { readonly secret: string; readonly returnTo: string } | { readonly askedAnew: URL };

/** Authorization code with PKCE, state and nonce (RFC 9700), at one of several issuers. */
@Injectable()
export class SignIn {
  private readonly logger = new Logger('SignIn');
  // Real time: it is compared with what issuers say.
  private readonly issuersClock = new SystemClock();

  constructor(
    private readonly issuers: SignInIssuers,
    private readonly pending: PendingSignIns,
    private readonly sessions: Sessions,
    private readonly tokens: TokenVerifier,
    private readonly config: GatewayConfig,
    private readonly clock: Clock,
  ) {}

  /** The issuer's address to which the browser goes. `previous` is the session it has now, if it has one. */
  begin(issuer: SignInIssuer, returnTo: string, browser: string, previous?: OpenSession): Promise<URL> {
    return this.send(issuer, { returnTo, ...previousOf(previous) }, browser, { max_age: String(this.proofSeconds) });
  }

  /** The same for somebody who is signed in and has to prove it anew. */
  beginAgain(session: OpenSession, returnTo: string, browser: string): Promise<URL> {
    const issuer = this.issuers.byUrl(session.issuer);
    if (issuer === undefined) throw new Problem('not-found', 404, 'There is no such identity provider.');
    return this.send(issuer, { returnTo, again: session.userId, ...previousOf(session) }, browser, strongerAt(issuer));
  }

  private async send(
    issuer: SignInIssuer,
    about: Pick<PendingSignIn, 'returnTo' | 'previous' | 'again' | 'isAnew'>,
    browser: string,
    parameters: Record<string, string>,
  ): Promise<URL> {
    const configuration = await this.issuers.configuration(issuer);
    const [state, nonce, codeVerifier] = [oidc.randomState(), oidc.randomNonce(), oidc.randomPKCECodeVerifier()];
    const sentAt = this.issuersClock.now().getTime();
    await this.pending.keep({ issuerId: issuer.signIn.id, state, nonce, codeVerifier, sentAt, ...about }, browser);
    return oidc.buildAuthorizationUrl(configuration, {
      ...parameters,
      scope: issuer.signIn.scope,
      redirect_uri: `${this.config.publicOrigin}/auth/callback/${issuer.signIn.id}`,
      state,
      nonce,
      code_challenge: await oidc.calculatePKCECodeChallenge(codeVerifier),
      code_challenge_method: 'S256',
    });
  }

  /** What the issuer sent the browser back with becomes a session. */
  async finish(issuerId: string, address: URL, browser: string, client: From['client']): Promise<Finished> {
    const issuer = this.issuers.byId(issuerId);
    const pending = { ...(await this.pending.take(address.searchParams.get('state') ?? '', browser, issuerId)), client };
    const answer = await this.onRecord(this.exchange(issuer, address, pending), pending.again, pending);
    const identity: JWTPayload & { readonly auth_time?: number } = answer.claims() ?? {};
    const { sub, sid } = identity;
    const account = `${issuer.issuer}|${String(sub)}`;
    const caller = await this.onRecord(this.callerOf(issuer, answer.access_token, identity, pending), account, pending);
    const askAnew = async (because: SignInRefusal): Promise<Finished> => ({
      askedAnew: await this.onRecord(this.askAnew(issuer, pending, browser, because), account, pending),
    });
    const provedAt = identity.auth_time ?? caller.authenticatedAt;
    // Whoever sits at the browser can take `max_age` out of the address.
    if (provedAt === undefined || this.issuersClock.now().getTime() / 1_000 - provedAt >= this.proofSeconds)
      return askAnew('not-proved-now');
    const lifeMs = (answer.expires_in ?? SHORT_LIFE_S) * 1_000;
    const secret = await this.sessions.begin(
      {
        caller,
        client,
        issuerSession: typeof sid === 'string' ? sid : undefined,
        tokens: { accessToken: answer.access_token, ...(answer.refresh_token === undefined ? {} : { refreshToken: answer.refresh_token }) },
        tokenExpiresAt: new Date(this.clock.now().getTime() + lifeMs),
        provedAt,
        sentAt: new Date(pending.sentAt ?? 0),
        isStepUp: pending.again !== undefined,
      },
      pending.previous === undefined ? undefined : Buffer.from(pending.previous, 'base64url'),
    );
    if (secret === undefined) return askAnew('signed-out-since');
    this.logger.log(
      { issuer: issuer.signIn.id, account: accountMark(caller), acr: caller.acr ?? [], again: pending.again !== undefined },
      'signed in',
    );
    return { secret, returnTo: pending.returnTo };
  }

  /** How long a proof begins sessions: no longer than one lasts unused, so that none that timed out comes back by the proof it began with. */
  private get proofSeconds(): number {
    return Math.min(this.config.GATEWAY_SESSION_IDLE_SECONDS, this.config.GATEWAY_SESSION_ABSOLUTE_SECONDS);
  }

  /** A session that a lost device or an unattended desk still has at its issuer opens nothing here. */
  private askAnew(
    issuer: SignInIssuer,
    { returnTo, previous, again, isAnew }: PendingSignIn,
    browser: string,
    because: SignInRefusal,
  ): Promise<URL> {
    if (isAnew === true) return Promise.reject(refused(because));
    const about = { returnTo, isAnew: true, ...(previous === undefined ? {} : { previous }), ...(again === undefined ? {} : { again }) };
    return this.send(issuer, about, browser, again === undefined ? anewAt(issuer) : strongerAt(issuer));
  }

  private async exchange(issuer: SignInIssuer, address: URL, pending: PendingSignIn): ReturnType<typeof oidc.authorizationCodeGrant> {
    const configuration = await this.issuers.configuration(issuer);
    try {
      return await oidc.authorizationCodeGrant(configuration, address, {
        expectedState: pending.state,
        expectedNonce: pending.nonce,
        pkceCodeVerifier: pending.codeVerifier,
        idTokenExpected: true,
        ...(pending.again === undefined ? {} : { maxAge: issuer.stepUp.maxAgeSeconds }),
      });
    } catch (error) {
      this.logger.warn({ err: error, issuer: issuer.signIn.id, issuerError: issuerErrorOf(error) }, 'a sign-in was not finished');
      if (error instanceof oidc.AuthorizationResponseError || error instanceof oidc.ResponseBodyError || isAnswersFault(error))
        throw refused('not-confirmed');
      throw issuerIsAway(error);
    }
  }

  /** A refusal leaves an entry where it is known whose account was refused. */
  private async onRecord<T>(
    judged: Promise<T>,
    account: string | undefined,
    { again, client, issuerId }: PendingSignIn & From,
  ): Promise<T> {
    try {
      return await judged;
    } catch (error) {
      if (!(error instanceof Problem) || error.status !== 403) throw error;
      this.logger.warn({ issuer: issuerId, reason: error.members['reason'] ?? error.slug }, 'a sign-in was refused');
      if (account !== undefined)
        await this.sessions.recordRefusal({ userId: account, organisation: '', roles: [], client }, error.detail, again);
      throw error;
    }
  }

  /** Of the account that the issuer named. An access token that our services would refuse begins no session. */
  private async callerOf(
    { issuer, signIn }: SignInIssuer,
    accessToken: string,
    identity: JWTPayload,
    pending: PendingSignIn,
  ): Promise<Caller> {
    const caller = await this.verified(accessToken);
    const person = identity[signIn.personClaim];
    const isSame = caller.issuer === issuer && typeof person === 'string' && decodeJwt(accessToken)[signIn.personClaim] === person;
    if (!isSame || caller.machine === true) throw refused('not-one-person');
    this.refuseStale(pending, caller);
    return caller;
  }

  private async verified(accessToken: string): Promise<Caller> {
    try {
      return await this.tokens.verify(accessToken);
    } catch (error) {
      if (error instanceof Problem && error.status === 401) throw refused('unknown-account');
      throw error;
    }
  }

  private refuseStale({ again }: PendingSignIn, caller: Caller): void {
    if (again === undefined) return;
    if (caller.userId !== again) throw refused('somebody-else');
    if (this.tokens.freshSecondsOf(caller) === 0) throw refused('not-proved-now');
  }
}

const previousOf = (session: OpenSession | undefined): Pick<PendingSignIn, 'previous'> =>
  session === undefined ? {} : { previous: session.hash.toString('base64url') };

/** Asks an issuer to have its person prove who they are, whatever session it has with them, and to say when they did. */
const anewAt = ({ stepUp }: SignInIssuer): Record<string, string> => ({ prompt: 'login', max_age: String(stepUp.maxAgeSeconds) });

/** The same, by the means that deciding asks for: not everybody who may sign in has them. */
const strongerAt = (issuer: SignInIssuer): Record<string, string> => {
  const { acrValues } = issuer.stepUp;
  return { ...anewAt(issuer), ...(acrValues === undefined ? {} : { acr_values: acrValues.join(' ') }) };
};

const refused = (reason: SignInRefusal): Problem => new Problem('sign-in-refused', 403, SIGN_IN_REFUSALS[reason], { reason });

/** What openid-client throws about an answer (a claim, a signature, a state), unlike what says that none came. */
function isAnswersFault(error: unknown): boolean {
  const { code } = error as { readonly code?: unknown };
  return typeof code === 'string' && code.startsWith('OAUTH_') && code !== 'OAUTH_TIMEOUT';
}
