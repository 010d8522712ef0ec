import { Controller, Get, Header, HttpCode, Post, Req, Res } from '@nestjs/common';
import { ApiHeader, ApiOkResponse } from '@nestjs/swagger';
import { accountMark } from '@safeguard/contracts';
import { Public, TokenVerifier, organisationNames } from '@safeguard/identity';
import { ApiProblems, Seal } from '@safeguard/platform';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { SessionDoor } from '../door/session-door.service.js';
import { GatewayConfig } from '../gateway.config.js';
import { cookieIn, cookieNames, csrfTokenOf } from '../session/secrets.js';
import { isSessionEnded, sessionEnded, Sessions } from '../session/session.service.js';
import type { OpenSession } from '../session/session.service.js';
import { SignInIssuers } from './issuers.client.js';
import { SignedInDto, SignedOutDto } from './session.dto.js';
import { SignOut } from './sign-out.service.js';
import { TokenRenewal } from './token-renewal.service.js';

const CSRF_HEADER = { name: 'X-CSRF-Token', required: true, description: 'From `/auth/me`.' };

/** Whoever sits down next at the same desk finds nothing of the one before. */
const SIGNED_OUT = { 'cache-control': 'no-store', 'clear-site-data': '"storage"' } as const;

/** What a page asks about its session, and how it ends it. Each looks at the session by itself: there is no act to allow. */
@Controller('auth')
export class SessionController {
  private readonly gone: string[];
  private readonly issuerCookie: string;
  private readonly organisationNames: Readonly<Record<string, string>>;

  constructor(
    private readonly door: SessionDoor,
    private readonly sessions: Sessions,
    private readonly renewal: TokenRenewal,
    private readonly tokens: TokenVerifier,
    private readonly signOut: SignOut,
    private readonly issuers: SignInIssuers,
    private readonly seal: Seal,
    config: GatewayConfig,
  ) {
    const cookies = cookieNames(config.GATEWAY_PUBLIC_URL);
    this.organisationNames = organisationNames(config.GATEWAY_ORGANISATION_NAMES);
    this.gone = [cookies.session, cookies.issuer].map((name) => `${name}=; ${cookies.attributes}; SameSite=Strict; Max-Age=0`);
    this.issuerCookie = cookies.issuer;
  }

  /** Who is signed in, and for how long. Asking is no activity: a page may ask as often as it likes. */
  @Get('me')
  @Public()
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: SignedInDto })
  @ApiProblems('session-ended', 'service-unavailable')
  async me(@Req() request: FastifyRequest): Promise<SignedInDto> {
    const session = await this.sessionOf(request);
    const caller = await this.tokens.verify(await this.renewal.accessTokenOf(session));
    const { idle, absolute } = this.sessions.secondsLeft(session);
    return {
      userId: caller.userId,
      name: caller.name,
      organisation: caller.organisation,
      organisationNames: this.organisationNames,
      roles: caller.roles,
      issuer: this.issuers.byUrl(session.issuer)?.signIn.id ?? '',
      csrfToken: csrfTokenOf(session.secret),
      keepingKeys: this.seal.keysFor(`keeping:${caller.userId}`).map((key) => Buffer.from(key).toString('base64')),
      // It lies open on the device, so it is not the mark that lists and logs show.
      keepingMark: accountMark({ userId: `keeping:${caller.userId}` }),
      idleSeconds: idle,
      absoluteSeconds: absolute,
      freshSeconds: this.tokens.freshSecondsOf(caller),
    };
  }

  /** Ends this session. */
  @Post('sign-out')
  @HttpCode(200)
  @Public()
  @ApiHeader(CSRF_HEADER)
  @ApiOkResponse({ type: SignedOutDto })
  @ApiProblems('session-ended', 'csrf-token-required', 'foreign-page')
  async here(@Req() request: FastifyRequest, @Res({ passthrough: true }) reply: FastifyReply): Promise<SignedOutDto> {
    const session = await this.door.sessionOf(request).catch((error: unknown) => {
      if (isSessionEnded(error)) return 'over' as const;
      throw error;
    });
    // Without a cookie nothing shows that a page of ours asks.
    if (session === undefined) throw sessionEnded();
    const endSession = await (session === 'over'
      ? this.signOut.exitOf(cookieIn(request.headers.cookie, this.issuerCookie))
      : this.signOut.end(session));
    reply.headers({ ...SIGNED_OUT, 'set-cookie': this.gone });
    return endSession === undefined ? {} : { endSession };
  }

  /** Ends every session of this person, on every device, and the streams they listen to. */
  @Post('sign-out-everywhere')
  @HttpCode(200)
  @Public()
  @ApiHeader(CSRF_HEADER)
  @ApiOkResponse({ type: SignedOutDto })
  @ApiProblems('session-ended', 'csrf-token-required', 'foreign-page')
  async everywhere(@Req() request: FastifyRequest, @Res({ passthrough: true }) reply: FastifyReply): Promise<SignedOutDto> {
    const endSession = await this.signOut.endAll(await this.sessionOf(request));
    reply.headers({ ...SIGNED_OUT, 'set-cookie': this.gone });
    return endSession === undefined ? {} : { endSession };
  }

  private async sessionOf(request: FastifyRequest): Promise<OpenSession> {
    const session = await this.door.sessionOf(request);
    if (session === undefined) throw sessionEnded();
    return session;
  }
}
