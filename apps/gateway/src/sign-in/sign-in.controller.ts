import { Controller, Get, Param, Query, Req, Res, UseFilters } from '@nestjs/common';
import { ApiFoundResponse, ApiOkResponse, ApiQuery } from '@nestjs/swagger';
import { DEMO_USERS, Public } from '@safeguard/identity';
import { languageInQuery, languageCookie } from '@safeguard/pages';
import { ApiProblems, invalidField, networkOf } from '@safeguard/platform';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { SessionAuthenticator } from '../admission/session-authenticator.service.js';
import { GatewayConfig } from '../gateway.config.js';
import { localeOf } from '../page/gateway-page.js';
import { showPage } from '../page/show-page.service.js';
import { cookieNames, newSecret, secretIn } from '../session/secrets.js';
import { sessionEnded } from '../session/session.service.js';
import { SignInIssuers } from '../session/issuers.client.js';
import { signInOver } from './pending.service.js';
import { returnPath } from './return-path.js';
import { SignInFailureFilter } from './sign-in-failure.filter.js';
import { choicePage } from './sign-in-pages.js';
import { SignIn } from './sign-in.service.js';

const SIGN_IN_TIMEOUT_S = 600;

/** The routes for browser sign-in. Users are redirected to each of them. */
@Controller('auth')
@UseFilters(SignInFailureFilter)
export class SignInController {
  private readonly cookies;

  constructor(
    private readonly signIn: SignIn,
    private readonly issuers: SignInIssuers,
    private readonly sessionAuthenticator: SessionAuthenticator,
    private readonly config: GatewayConfig,
  ) {
    this.cookies = cookieNames(config.GATEWAY_PUBLIC_URL);
  }

  /** Lists the identity providers (issuers) with which a user can sign in. */
  @Get('issuers')
  @Public()
  @ApiOkResponse({ description: 'A list of `id` and `label`.' })
  choices(): { readonly id: string; readonly label: string }[] {
    return this.issuers.all().map(({ signIn: { id, label } }) => ({ id, label }));
  }

  /** Redirects the browser to an issuer. If there are several and none is named, it shows the choice. */
  @Get('sign-in')
  @Public()
  @ApiQuery({ name: 'issuer', required: false, description: 'ID of an identity provider.' })
  @ApiQuery({ name: 'demo_user', required: false, description: 'The demonstration signs in this invented user without asking.' })
  @ApiQuery({ name: 'return_to', required: false, description: 'A path on this site to open after sign-in.' })
  @ApiFoundResponse({ description: 'Redirects to the identity provider.' })
  @ApiProblems('invalid-fields', 'not-found', 'service-unavailable')
  async begin(@Query() query: Record<string, unknown>, @Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    const returnTo = checkedReturnPath(query['return_to']);
    const named = checkedIssuer(query['issuer']);
    if (this.isAnotherHost(request)) {
      const parameters = new URLSearchParams({ ...(named === undefined ? {} : { issuer: named }), return_to: returnTo });
      await reply.redirect(`${this.config.publicOrigin}/auth/sign-in?${parameters.toString()}`, 302);
      return;
    }
    const choices = this.choices();
    const id = named ?? (choices.length === 1 ? choices[0]?.id : undefined);
    if (id === undefined) {
      const language = languageInQuery(request);
      if (language !== undefined) reply.header('set-cookie', languageCookie(language, this.config.publicOrigin.startsWith('https:')));
      showPage(reply, 200, choicePage(localeOf(request), choices, returnTo));
      return;
    }
    const browser = this.browserSecretOf(request);
    const previous = await this.sessionAuthenticator.sessionOf(request).catch(() => undefined);
    const demoUsers = this.config.GATEWAY_DEMONSTRATION === 'true' ? Object.keys(DEMO_USERS) : [];
    const demoUser = demoUsers.find((name) => name === query['demo_user']);
    await this.redirectToIssuer(reply, browser, await this.signIn.begin(this.issuers.byId(id), returnTo, browser, previous, demoUser));
  }

  /** Redirects a signed-in browser to its issuer to authenticate again. Approvals, waivers and exports require this. */
  @Get('step-up')
  @Public()
  @ApiQuery({ name: 'return_to', required: false, description: 'A path on this site to open after sign-in.' })
  @ApiFoundResponse({ description: 'Redirects to the identity provider.' })
  @ApiProblems('invalid-fields', 'session-ended', 'service-unavailable')
  async again(@Query('return_to') target: unknown, @Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    const returnTo = checkedReturnPath(target);
    const session = await this.sessionAuthenticator.sessionOf(request);
    if (session === undefined) throw sessionEnded();
    const browser = this.browserSecretOf(request);
    await this.redirectToIssuer(reply, browser, await this.signIn.beginStepUp(session, returnTo, browser));
  }

  /** Completes a sign-in when the issuer redirects the browser back. */
  @Get('callback/:issuer')
  @Public()
  @ApiFoundResponse({
    description:
      'Redirects to the page where sign-in began, with a session cookie. Redirects to the identity provider if the user signed ' +
      'in there too long ago, or has since signed out everywhere.',
  })
  @ApiProblems('sign-in-over', 'sign-in-refused', 'service-unavailable')
  async finish(
    @Param('issuer') issuer: string,
    @Query('state') state: unknown,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const browser = secretIn(request.headers.cookie, this.cookies.signIn);
    if (browser === undefined || typeof state !== 'string') throw signInOver();
    const finished = await this.signIn.finish(issuer, new URL(request.url, this.config.publicOrigin), browser, networkOf(request.ip));
    if ('retryAt' in finished) {
      await this.redirectToIssuer(reply, browser, finished.retryAt);
      return;
    }
    await reply
      .header('set-cookie', `${this.cookies.session}=${finished.secret}; ${this.cookies.attributes}; SameSite=Strict`)
      .header('set-cookie', `${this.cookies.issuer}=${issuer}; ${this.cookies.attributes}; SameSite=Strict`)
      .header('cache-control', 'no-store')
      .redirect(finished.returnTo, 303);
  }

  private async redirectToIssuer(reply: FastifyReply, browser: string, address: URL): Promise<void> {
    // The cookie is Lax, because the return from the issuer is a cross-site navigation.
    const cookie = `${this.cookies.signIn}=${browser}; ${this.cookies.attributes}; SameSite=Lax; Max-Age=${String(SIGN_IN_TIMEOUT_S)}`;
    await reply.header('set-cookie', cookie).header('cache-control', 'no-store').redirect(address.href, 302);
  }

  /**
   * Returns whether the browser used a host name other than the public one. Such a browser is first redirected to the public host, because
   * cookies belong to one host and issuers redirect to the public host.
   */
  private isAnotherHost(request: FastifyRequest): boolean {
    return request.host !== new URL(this.config.publicOrigin).host;
  }

  /** All tabs of a browser share one secret, so that each can finish its sign-in. */
  private browserSecretOf(request: FastifyRequest): string {
    return secretIn(request.headers.cookie, this.cookies.signIn) ?? newSecret();
  }
}

function checkedReturnPath(value: unknown): string {
  const path = returnPath(value);
  if (path === null) throw invalidField('?return_to', 'own-path', 'must be a path on this site, such as /returns');
  return path;
}

function checkedIssuer(value: unknown): string | undefined {
  if (value === undefined || (typeof value === 'string' && value.length <= 100)) return value;
  throw invalidField('?issuer', 'issuer-id', 'must be the id of one issuer');
}
