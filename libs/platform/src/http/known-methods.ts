import type { FastifyInstance } from 'fastify';
import findMyWay from 'find-my-way';
import type { HTTPMethod } from 'find-my-way';
import { problemOfStatus } from '../problem/problem-of.js';

/**
 * Responds to an unsupported method on a known path with 405 and the allowed methods (RFC 9110, 15.5.6). Fastify's router reports only "not
 * found", so routes are copied into a second router. Call this before registering any route.
 */
export function refuseUnknownMethods(fastify: FastifyInstance): void {
  const routes = findMyWay();
  const known = new Set<HTTPMethod>();
  fastify.addHook('onRoute', ({ method, url }) => {
    for (const each of [method].flat() as HTTPMethod[]) {
      if (!routes.hasRoute(each, url)) routes.on(each, url, () => undefined);
      known.add(each);
    }
  });
  // Runs after the `onRequest` hooks, which add the trace and security headers, and before the body is read.
  fastify.addHook('preParsing', (request, _reply, payload, done) => {
    if (!request.is404) {
      done(null, payload);
      return;
    }
    const [path = '/'] = request.url.split('?', 1);
    const allowed = [...known].filter((method) => routes.find(method, path) !== null).sort();
    if (allowed.length === 0) done(null, payload);
    else done(problemOfStatus(405).withHeaders({ allow: allowed.join(', ') }));
  });
}
