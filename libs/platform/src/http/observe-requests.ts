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

/** Of a request without a body nothing is outstanding, though Node may not have marked it complete yet. */
function announcesBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || (headers['content-length'] ?? '0') !== '0';
}

const PROBES = /^\/(health\/|metrics$)/;

/** Names the route's template, never the URL, which may hold a reference, a search term or a token. */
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
 * Every request has a trace, says its id in the answer, and is timed by route (never by address). With `inContext` what it
 * causes finds the trace by `currentTrace()`; whoever only passes requests on does without and saves a fifth of its time.
 */
export function observeRequests(fastify: FastifyInstance, inContext: boolean): void {
  fastify.decorateRequest('trace');
  fastify.addHook('onRequest', (request, reply, done) => {
    const client = clientNetwork(request.headers, request.ip);
    request.trace = { ...traceFrom(request.headers['traceparent']), client };
    reply.header('x-request-id', request.trace.traceId);
    // A connection that was reset has no address any more, by which it could be counted or recorded.
    if (request.socket.remoteAddress === undefined) done(problemOfStatus(400));
    else if (inContext) runInTrace(request.trace, done);
    else done();
  });
  // Events of the body's stream come outside: the trace is entered again once it is read.
  if (inContext) {
    fastify.addHook('preValidation', (request, _reply, done) => {
      runInTrace(request.trace, done);
    });
  }
  // Answered before the body was read (too large, no token): the rest of it must not be taken for the next request, nor
  // keep a stop waiting.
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
