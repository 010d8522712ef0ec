import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** An OTLP/HTTP receiver on loopback. */
export async function startCollector() {
  const exports: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (request.url === '/v1/traces') exports.push(body);
      response.writeHead(200, { 'content-type': 'application/json' }).end('{}');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const spansOf = ({ resource, scopeSpans }) => {
    const service = resource.attributes.find(({ key }) => key === 'service.name').value.stringValue;
    return scopeSpans.flatMap(({ spans }) => spans.map((span) => ({ ...span, service })));
  };
  return {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    /** Every export that the collector received, as it was sent. */
    exports,
    spans: () => exports.flatMap((body) => JSON.parse(body).resourceSpans.flatMap(spansOf)),
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
