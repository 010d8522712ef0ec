import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { httpDuration } from '../metrics.js';
import { problemOfStatus } from '../problem/problem-of.js';
import { runInTrace, traceFrom } from '../trace.js';
import type { Trace } from '../trace.js';
import { recordSpan } from '../tracing/spans.js';
import { clientNetwork } from './client-network.js';

declare module 'fastify' {
  interface FastifyRequest {
    trace: Trace;
  }
}

/** Whether the headers announce a body. A request without a body has nothing left to read, even if Node has not marked it complete yet. */
function announcesBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || (headers['content-length'] ?? '0') !== '0';
}

const PROBES = /^\/(health\/|metrics$)/;

/** Records the request's span under the route's template, never the URL, which may hold a reference, a search term or a token. */
function recordRequest({ trace, method, routeOptions: { url: route } }: FastifyRequest, { statusCode, elapsedTime }: FastifyReply): void {
  if (recordSpan === undefined || PROBES.test(route ?? '')) return;
  recordSpan(trace, {
    name: route === undefined ? method : `${method} ${route}`,
    kind: 'SERVER',
    attributes: {
      'http.request.method': method,
      'http.response.status_code': statusCode,
      ...(route === undefined ? {} : { 'http.route': route }),
    },
    durationMs: elapsedTime,
    hasFailed: statusCode >= 500,
  });
}

/**
 * Gives every request a trace, returns its id in the response, and times it by route, never by URL. With `inContext`, code can find the
 * trace by `currentTrace()`. A pure proxy turns that off, because it is costly.
 */
export function observeRequests(fastify: FastifyInstance, inContext: boolean): void {
  fastify.decorateRequest('trace');
  fastify.addHook('onRequest', (request, reply, done) => {
    const client = clientNetwork(request.headers, request.ip);
    request.trace = { ...traceFrom(request.headers['traceparent']), client };
    reply.header('x-request-id', request.trace.traceId);
    // Rejects a request whose connection was reset, because it no longer has an address by which to count or log it.
    if (request.socket.remoteAddress === undefined) done(problemOfStatus(400));
    else if (inContext) runInTrace(request.trace, done);
    else done();
  });
  // Re-enters the trace once the body is read, because the body's stream events run outside it.
  if (inContext) {
    fastify.addHook('preValidation', (request, _reply, done) => {
      runInTrace(request.trace, done);
    });
  }
  // Closes the connection if the response is sent before the body is read (too large, no token). The rest of the body must not be read as
  // the next request or delay a shutdown.
  fastify.addHook('onSend', (request, reply, _payload, done) => {
    if (!request.raw.complete && announcesBody(request.raw)) reply.header('connection', 'close');
    done();
  });
  fastify.addHook('onResponse', (request, reply, done) => {
    httpDuration.observe(
      { method: request.method, route: request.routeOptions.url ?? 'none', status: String(reply.statusCode) },
      reply.elapsedTime / 1000,
    );
    recordRequest(request, reply);
    done();
  });
}
