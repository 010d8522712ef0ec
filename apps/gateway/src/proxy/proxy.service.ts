import { Injectable, Logger } from '@nestjs/common';
import {
  CLIENT_NETWORK_HEADER,
  isUnavailable,
  limited,
  networkOf,
  PAGE_SCRIPT_HEADER,
  PAGE_STYLE_HEADER,
  Problem,
  problemOf,
  scriptDirectives,
  styleDirective,
  traceparentOf,
} from '@safeguard/platform';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { Readable } from 'node:stream';
import type { AnsweringService } from '@safeguard/contracts';
import type { Dispatcher } from 'undici';
import { AdmissionService } from '../admission/admission.service.js';
import { signedPagePolicy } from '../page/security-headers.js';
import { localeOf, personLocaleOf } from '../page/gateway-page.js';
import { showPage } from '../page/show-page.service.js';
import { DiscreetProxy } from './discreet-proxy.service.js';
import { forwardedRequestHeaders, forwardedResponseHeaders } from './forwarded-headers.js';
import { laterPage, tooLargePage } from './letter-links.js';
import { wrongAddressPage } from './neutral-pages.js';
import { isHtml, isMistypedPublicAddress } from './public-addresses.js';
import { BODY_LIMIT, METHODS, ROUTES } from './routes.js';
import type { ProxyRoute } from './routes.js';
import { readIfSmall } from './small-body.js';
import { BODY_TIMEOUT_MS, ANONYMOUS, Upstreams } from './upstreams.client.js';

const JSON_TYPE = /^application\/(?:\w+\+)?json\b/;

declare module 'fastify' {
  interface FastifyContextConfig {
    limitBytes?: number;
    documentBytes?: number | undefined;
  }
  interface FastifyRequest {
    smallBody?: ReturnType<typeof readIfSmall>;
  }
}

/** Forbids escapes, dot segments and doubled slashes, so that the gateway and a service cannot interpret a path differently. */
const PLAIN_PATH = /^(?:\/(?!\.{1,2}(?:\/|$))[A-Za-z0-9._~:@!$'()*+,=-]+)+\/?$/;

/** Forwards requests to the services. Responses and large bodies are streamed, and nothing is parsed. */
@Injectable()
export class Proxy {
  private readonly logger = new Logger('Proxy');

  constructor(
    private readonly upstreams: Upstreams,
    private readonly admission: AdmissionService,
    private readonly discreet: DiscreetProxy,
  ) {}

  register(fastify: FastifyInstance): void {
    passBodiesOn(fastify);
    explainMistypedAddresses(fastify);
    for (const route of ROUTES) {
      if (route.discreet !== undefined) {
        this.discreet.register(fastify, route);
        continue;
      }
      for (const url of route.exact === true ? [route.path] : [route.path, `${route.path}/*`]) {
        fastify.route({
          url,
          method: [...METHODS],
          exposeHeadRoute: false,
          config: { limitBytes: route.limitBytes ?? BODY_LIMIT, documentBytes: route.documentBytes },
          ...(route.isOpen === true ? { errorHandler: answerVisitor } : {}),
          onRequest: async (request, reply) => {
            refuseAmbiguousPath(request);
            // Anonymous bodies are not read ahead. A client frees its slot by disconnecting, so reading ahead would let it queue any number
            // of requests.
            if (route.isOpen !== true) request.smallBody = readIfSmall(request.raw, request.headers['content-length']);
            await (route.isOpen === true ? this.admission.admitAnonymousToService(request, reply) : this.admission.admit(request));
          },
          handler: (request, reply) => this.forward(route, request, reply),
        });
      }
    }
  }

  private async forward(route: ProxyRoute, request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    const body = request.body instanceof Readable ? await (request.smallBody ?? request.body) : undefined;
    if (body === null) throw new Problem('unreadable-body', 400, 'The body ended before it was complete.');
    const answer = await this.ask(route.to, request, {
      path: request.url,
      method: request.method,
      headers: forwardedRequestHeaders(
        request.headers,
        { traceparent: traceparentOf(request.trace), [CLIENT_NETWORK_HEADER]: networkOf(request.ip) },
        body !== undefined,
      ),
      body: body ?? null,
      ...(route.answerWithinMs === undefined ? {} : { headersTimeout: route.answerWithinMs }),
    });
    if (route.isOpen === true && answer.statusCode >= 500) {
      await answer.body.dump();
      throw new Problem('service-unavailable', 503, 'A service is temporarily failing. Try again later.', { service: route.to });
    }
    if (route.isOpen === true && answer.statusCode === 404 && isHtml(request.headers.accept) && !isHtml(answer.headers['content-type'])) {
      await answer.body.dump();
      throw new Problem('not-found', 404, 'This page does not exist.');
    }
    const style = answer.headers[PAGE_STYLE_HEADER];
    const isPage = route.isOpen === true || style !== undefined;
    const inline = [styleDirective(style), ...scriptDirectives(answer.headers[PAGE_SCRIPT_HEADER])].join('; ');
    const policy = route.contentPolicy ?? (isPage ? signedPagePolicy(inline) : undefined);
    if (policy !== undefined) reply.header('content-security-policy', policy);
    endWhenUnread(reply);
    reply.code(answer.statusCode).headers(forwardedResponseHeaders(answer.headers));
    // Only responses without session secrets are compressed, because the compressed length could leak them.
    const isJson = JSON_TYPE.test(String(answer.headers['content-type']));
    if (!isJson && !(route.compressesPages === true && request.method === 'GET')) return reply.send(answer.body);
    reply.compress(answer.body);
    return reply;
  }

  private async ask(
    service: AnsweringService,
    incoming: FastifyRequest,
    options: Dispatcher.RequestOptions,
  ): Promise<Dispatcher.ResponseData> {
    const { socket, caller } = incoming;
    try {
      return await this.upstreams.request(
        service,
        options,
        caller?.organisation ?? ANONYMOUS,
        options.method === 'GET' ? socket : undefined,
      );
    } catch (error) {
      if (error instanceof Problem) throw error;
      const isBrokenOff = socket.destroyed && options.body instanceof Readable && !options.body.readableEnded;
      if (!isBrokenOff) this.logger.warn({ err: error, service }, 'a service did not answer');
      throw problemOfUpstream(error, service);
    }
  }
}

/**
 * Ends a response that the client stops reading. The connection to the service has no timeout meanwhile, so the connection and the file
 * being sent would be held indefinitely.
 */
function endWhenUnread({ raw }: FastifyReply): void {
  const { socket } = raw;
  socket?.setTimeout(BODY_TIMEOUT_MS);
  // Clears this timeout before Node sets its own timeout or reuses the connection for a request that may take longer.
  raw.prependOnceListener('finish', () => socket?.setTimeout(0));
}

/** Passes bodies on without parsing them. A body without a declared length is counted against the limit. */
function passBodiesOn(fastify: FastifyInstance): void {
  fastify.removeAllContentTypeParsers();
  fastify.addContentTypeParser('*', (request, payload, done) => {
    try {
      const limit = request.routeOptions.config.limitBytes ?? BODY_LIMIT;
      const declared = request.headers['content-length'];
      const isChunked = declared === undefined;
      if (!isChunked && Number(declared) <= limit) done(null, payload);
      else done(null, limited(payload, limit, isChunked ? undefined : Number(declared)));
    } catch (error) {
      done(error as Error);
    }
  });
}

/** Shows an explanation for mistyped URLs, which match either no route or only the console's catch-all route. */
function explainMistypedAddresses(fastify: FastifyInstance): void {
  fastify.addHook('onRequest', (request, reply, done) => {
    const hasNoRoute = request.is404 || request.routeOptions.url === '/*';
    if (hasNoRoute && isMistypedPublicAddress(request.url, request.headers.accept))
      showPage(reply, 404, wrongAddressPage(personLocaleOf(request)));
    else done();
  });
}

function refuseAmbiguousPath(request: FastifyRequest): void {
  const [path = ''] = (request.raw.url ?? '').split('?', 1);
  if (!PLAIN_PATH.test(path)) throw new Problem('not-found', 404, 'This resource does not exist, or you do not have access to it.');
}

/** Shows a readable page for a letter's link that is broken or unavailable. Every other refusal is a normal problem response. */
function answerVisitor(error: unknown, request: FastifyRequest, reply: FastifyReply): void {
  const { status, headers } = problemOf(error);
  const { documentBytes, limitBytes = BODY_LIMIT } = request.routeOptions.config;
  const pages: Readonly<Record<number, typeof laterPage>> = {
    404: wrongAddressPage,
    413: (locale) => tooLargePage(locale, documentBytes ?? limitBytes),
    429: laterPage,
  };
  const page = status >= 500 ? laterPage : pages[status];
  if (page === undefined || !isHtml(request.headers.accept)) throw error;
  showPage(reply.headers(headers), status, page(localeOf(request)));
}

/** Gives 503 if the service was not reached, so nothing can have happened. Gives 504 if the request may have had an effect. */
function problemOfUpstream(error: unknown, service: AnsweringService): Problem {
  const { code } = error as { readonly code?: unknown };
  const wasNotReached = code === 'UND_ERR_CONNECT_TIMEOUT' || code === 'ECONNREFUSED' || code === 'ENOTFOUND' || code === 'EAI_AGAIN';
  if (wasNotReached) {
    return new Problem('service-unavailable', 503, 'A service is unavailable, and nothing was changed. Try again later.', { service });
  }
  if (isUnavailable(error) || (typeof code === 'string' && code.startsWith('UND_ERR'))) {
    return new Problem('service-unavailable', 504, 'A service did not respond. Retry with the same Idempotency-Key.', {
      service,
    });
  }
  return new Problem('service-unavailable', 503, 'A service did not respond. Try again later.', { service });
}
