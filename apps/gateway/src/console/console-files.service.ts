import fastifyStatic from '@fastify/static';
import { Injectable } from '@nestjs/common';
import { Problem } from '@safeguard/platform';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { consolePolicy, FILES_POLICY } from './console-policy.js';

const BUILT = fileURLToPath(new URL('../../../../console', import.meta.url));
/** The placeholder that the build leaves in the page. Each response replaces it with a fresh nonce. */
const NONCE = /NONCE-OF-THIS-PAGE/g;
/** Paths that never belong to the console. Unknown addresses below them get the API's 404. */
const NOT_A_PAGE = /^\/(?:api|auth|health|metrics)(?:\/|$)/;

/** Serves the console's built files, and its page for every other address that is not the API's. */
@Injectable()
export class ConsoleFiles {
  private readonly page: string | undefined;

  constructor(private readonly folder: string = BUILT) {
    const file = join(folder, 'index.html');
    this.page = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  }

  register(fastify: FastifyInstance): void {
    fastify.get('/*', (request, reply) => this.answer(request, reply));
    if (this.page === undefined) return;
    void fastify.register(fastifyStatic, {
      root: this.folder,
      wildcard: false,
      globIgnore: ['index.html', '**/*.br'],
      preCompressed: true,
      cacheControl: false,
      setHeaders: (reply) => {
        // Asset names contain a digest of their content, so they can be cached indefinitely.
        const age = reply.request.url.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'max-age=3600';
        reply.headers({ 'cache-control': `public, ${age}`, 'content-security-policy': FILES_POLICY });
      },
    });
  }

  private answer(request: FastifyRequest, reply: FastifyReply): FastifyReply {
    const [path = '/'] = request.url.split('?', 1);
    if (this.page === undefined || NOT_A_PAGE.test(path) || extname(path) !== '') {
      throw new Problem('not-found', 404, 'This resource does not exist, or you do not have access to it.');
    }
    const nonce = randomBytes(16).toString('base64');
    return reply
      .headers({
        'content-type': 'text/html; charset=utf-8',
        'cache-control': 'no-store',
        'content-security-policy': consolePolicy(nonce),
      })
      .send(this.page.replace(NONCE, nonce));
  }
}
