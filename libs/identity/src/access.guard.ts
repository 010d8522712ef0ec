import { Injectable, Logger } from '@nestjs/common';
import type { CanActivate, ExecutionContext } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { accountPseudonym } from '@safeguard/contracts';
import { Problem, SystemClock } from '@safeguard/platform';
import type { FastifyRequest } from 'fastify';
import { ALLOWED_ACT, IS_PUBLIC } from './access.decorators.js';
import type { AttemptingRequest, IdentifiedRequest } from './access.decorators.js';
import type { Caller } from './caller.js';
import { isAllowed, isFreshAct, isHumanAct, isInScope } from './policy.js';
import type { Act } from './policy.js';
import { refuseUnlessFresh } from './step-up.js';
import { invalidToken, TokenVerifier } from './token-verifier.js';

/** Returns the bearer token of an `Authorization` header. Throws a 401 problem if there is no usable token. */
export function bearerToken(authorization: string | undefined): string {
  if (authorization === undefined) {
    throw new Problem('token-required', 401, 'Send an access token in the Authorization header, as Bearer.').withHeaders({
      'www-authenticate': 'Bearer realm="safeguard"',
    });
  }
  const token = /^Bearer +([A-Za-z0-9\-_.~+/=]+)$/i.exec(authorization)?.[1];
  if (token === undefined) throw invalidToken();
  return token;
}

/** Authenticates and authorises requests. A handler without a declared action returns 403, so a forgotten declaration fails closed. */
@Injectable()
export class AccessGuard implements CanActivate {
  private readonly logger = new Logger('Access');
  // Uses real time, as tokens do, because the age of a sign-in is not domain time.
  private readonly clock = new SystemClock();

  constructor(
    private readonly reflector: Reflector,
    private readonly tokens: TokenVerifier,
  ) {}

  async canActivate(context: ExecutionContext): Promise<boolean> {
    // Skips the check for broker messages, which come from the system itself. The broker has its own accounts.
    if (context.getType() !== 'http') return true;
    const handler = context.getHandler();
    if (this.reflector.get<boolean | undefined>(IS_PUBLIC, handler) === true) return true;
    const request = context.switchToHttp().getRequest<FastifyRequest & IdentifiedRequest & AttemptingRequest>();
    const caller = await this.tokens.verify(bearerToken(request.headers.authorization));
    const act = this.reflector.get<Act | undefined>(ALLOWED_ACT, handler);
    if (act === undefined) throw new Problem('forbidden', 403, 'No role is permitted to use this route.');
    request.attempt = { caller, act };
    try {
      refuseUnlessAllowed(caller, act);
      refuseUnlessFresh(caller, act, this.tokens.stepUpOf(caller), this.clock.now());
    } catch (error) {
      if (error instanceof Problem) this.logger.log({ act, refusal: error.slug, account: accountPseudonym(caller) }, 'an act was refused');
      throw error;
    }
    request.caller = caller;
    return true;
  }
}

function refuseUnlessAllowed(caller: Caller, act: Act): void {
  if (!isAllowed(caller.roles, act)) throw new Problem('forbidden', 403, 'Your roles do not allow this.', { act });
  // Only a caller known to be a signed-in person may take a human decision. If the action also needs a recent sign-in, `refuseUnlessFresh`
  // checks that.
  const isPerson = caller.machine !== true && (caller.authenticatedAt !== undefined || isFreshAct(act));
  if (isHumanAct(act) && !isPerson)
    throw new Problem('human-decision', 403, 'A machine account cannot take this decision. A person must sign in and take it.', { act });
  if (caller.scopes !== undefined && !isInScope(caller.scopes, act)) {
    throw new Problem('insufficient-scope', 403, 'This token lacks the required scope. Request a token that includes it.', {
      act,
    }).withHeaders({
      'www-authenticate': 'Bearer realm="safeguard", error="insufficient_scope"',
    });
  }
}
