import { Injectable, Logger } from '@nestjs/common';
import * as oidc from 'openid-client';
import { GatewayConfig } from '../gateway.config.js';
import { LiveStreams } from '../live/live-streams.service.js';
import { Sessions } from '../session/session.service.js';
import type { Ended, OpenSession } from '../session/session.service.js';
import { SignInIssuers } from './issuers.client.js';
import type { SignInIssuer } from './issuers.client.js';

const names = (hashes: readonly Buffer[]): string[] => hashes.map((hash) => hash.toString('base64url'));

/** Ends sessions, and with them what they listen to. */
@Injectable()
export class SignOut {
  private readonly logger = new Logger('SignOut');

  constructor(
    private readonly sessions: Sessions,
    private readonly streams: LiveStreams,
    private readonly issuers: SignInIssuers,
    private readonly config: GatewayConfig,
  ) {}

  /** Answers with the address at which the issuer's own session ends too, if it has one. */
  async end(session: OpenSession): Promise<string | undefined> {
    await this.sessions.end(session, 'sign-out');
    this.streams.endOf(names([session.hash]));
    return this.leaveIssuer(session);
  }

  /** Everywhere: every browser of this person. Other replicas end their streams with their next heartbeat. */
  async endAll(session: OpenSession): Promise<string | undefined> {
    this.streams.endOf(names(await this.sessions.endAllOf(session)));
    return this.leaveIssuer(session);
  }

  /** The issuer says that a session of its own, or all of somebody's, is over (OpenID Connect Back-Channel Logout 1.0). */
  async endForIssuer(issuer: string, ended: Ended): Promise<void> {
    this.streams.endOf(names(await this.sessions.endForIssuer(issuer, ended)));
  }

  /** Streams whose session ended elsewhere, or by time; when the database cannot say, all of them. */
  async endOrphans(): Promise<void> {
    const listening = this.streams.sessions();
    if (listening.length === 0) return;
    let living: ReadonlySet<string> = new Set();
    try {
      living = new Set(names(await this.sessions.living(listening.map((name) => Buffer.from(name, 'base64url')))));
    } finally {
      this.streams.endOf(listening.filter((name) => !living.has(name)));
    }
  }

  /** Where an issuer's own session ends, if it has such an address. It outlives ours, and lets in whoever sits down next. */
  async exitOf(issuerId: string | undefined): Promise<string | undefined> {
    const issuer = this.issuers.all().find(({ signIn }) => signIn.id === issuerId);
    return issuer === undefined ? undefined : this.leave(issuer, undefined);
  }

  private async leaveIssuer({ issuer: url, tokens }: OpenSession): Promise<string | undefined> {
    const issuer = this.issuers.byUrl(url);
    return issuer === undefined ? undefined : this.leave(issuer, tokens.refreshToken);
  }

  /** Its token is given back as far as it takes it; the browser goes there in any case. */
  private async leave(issuer: SignInIssuer, refreshToken: string | undefined): Promise<string | undefined> {
    let exit: string | undefined;
    try {
      const configuration = await this.issuers.configuration(issuer);
      const { revocation_endpoint: revocation, end_session_endpoint: end } = configuration.serverMetadata();
      // Without id_token_hint: tokens stay here, so the issuer asks its person once more.
      if (end !== undefined)
        exit = oidc.buildEndSessionUrl(configuration, { post_logout_redirect_uri: `${this.config.publicOrigin}/` }).href;
      if (revocation !== undefined && refreshToken !== undefined) await oidc.tokenRevocation(configuration, refreshToken);
    } catch (error) {
      this.logger.warn({ err: error, issuer: issuer.signIn.id }, 'an issuer was not told of a sign-out');
    }
    return exit;
  }
}
