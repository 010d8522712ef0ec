import { Controller, Header, HttpCode, Param, Post, Req } from '@nestjs/common';
import { ApiConsumes, ApiOkResponse } from '@nestjs/swagger';
import { Public } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import type { FastifyRequest } from 'fastify';
import { Readable } from 'node:stream';
import { SignInIssuers } from '../session/issuers.client.js';
import { logoutRefused, LogoutTokens } from './logout-token.client.js';
import { SignOut } from './sign-out.service.js';

const MAX_BYTES = 16_384;

@Controller('auth/back-channel-logout')
export class BackChannelLogoutController {
  constructor(
    private readonly issuers: SignInIssuers,
    private readonly tokens: LogoutTokens,
    private readonly signOut: SignOut,
  ) {}

  /** Ends sessions when an issuer reports a sign-out. The logout token's signature authenticates the request. */
  @Post(':issuer')
  @HttpCode(200)
  @Public()
  @Header('cache-control', 'no-store')
  @ApiConsumes('application/x-www-form-urlencoded')
  @ApiOkResponse({ description: 'The sessions started through that sign-in have ended.' })
  @ApiProblems('logout-token-refused', 'not-found', 'service-unavailable')
  async end(@Param('issuer') id: string, @Req() request: FastifyRequest): Promise<void> {
    const issuer = this.issuers.byId(id);
    const token = new URLSearchParams(await formOf(request.body)).get('logout_token');
    if (token === null) throw logoutRefused();
    await this.signOut.endForIssuer(issuer.issuer, await this.tokens.read(issuer, token));
  }
}

async function formOf(body: unknown): Promise<string> {
  if (!(body instanceof Readable)) throw logoutRefused();
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += (chunk as Buffer).length;
    if (bytes > MAX_BYTES) throw logoutRefused();
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks).toString();
}
