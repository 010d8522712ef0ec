import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Problem } from '../problem/problem.js';
import { limited } from './raw-body.js';
import type { StreamedRoute } from './raw-body.js';
import { readJson } from './read-json.js';

const unsupported = (detail: string): Problem => new Problem('unsupported-media-type', 415, detail);

function notAccepted(request: FastifyRequest, streamed: readonly StreamedRoute[]): Problem {
  const accepted = streamed.find(({ url }) => url === request.routeOptions.url)?.contentTypes;
  return unsupported(`The media type is not accepted here.${accepted === undefined ? '' : ` Send one of: ${accepted.join(', ')}.`}`);
}

/** Rejects compressed bodies, because a few kilobytes of gzip can expand to gigabytes. */
function refuseEncoded(request: FastifyRequest): void {
  const encoding = request.headers['content-encoding'];
  if (encoding !== undefined && encoding !== 'identity')
    throw unsupported('Compressed bodies are not accepted. Send the body uncompressed.');
}

/** Accepts strictly parsed JSON and the declared streams. Any other media type gets 415. */
export function registerBodyParsers(fastify: FastifyInstance, streamed: readonly StreamedRoute[]): void {
  fastify.removeAllContentTypeParsers();
  fastify.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    try {
      refuseEncoded(request);
      done(null, readJson(body as Buffer));
    } catch (error) {
      done(error as Error);
    }
  });
  if (streamed.length > 0)
    fastify.addContentTypeParser('*', (request, _body, done) => {
      done(request.is404 ? null : notAccepted(request, streamed));
    });
  for (const contentType of new Set(streamed.flatMap((route) => route.contentTypes))) {
    fastify.addContentTypeParser(contentType, (request, body, done) => {
      try {
        refuseEncoded(request);
        const route = streamed.find((each) => each.url === request.routeOptions.url && each.contentTypes.includes(contentType));
        if (route === undefined) throw notAccepted(request, streamed);
        const declared = Number(request.headers['content-length']);
        done(null, limited(body, route.limitBytes, Number.isFinite(declared) ? declared : undefined));
      } catch (error) {
        done(error as Error);
      }
    });
  }
}
