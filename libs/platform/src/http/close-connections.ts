import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';

/**
 * Closes connections at shutdown. Node closes only those that are idle between requests at that moment. A connection whose response is sent
 * later, or that was opened but never used, would outlast the grace period.
 */
export function closeConnectionsAtStop(fastify: FastifyInstance): void {
  const open = new Set<Socket>();
  let isStopping = false;
  fastify.server.on('connection', (socket: Socket) => open.add(socket.once('close', () => open.delete(socket))));
  fastify.addHook('preClose', (done) => {
    isStopping = true;
    for (const socket of open) if (socket.bytesRead === 0) socket.destroy();
    done();
  });
  fastify.addHook('onSend', (_request, reply, _payload, done) => {
    if (isStopping) reply.header('connection', 'close');
    done();
  });
  // Closes the socket after a response that began before the shutdown, because that response could not set the `connection` header.
  fastify.addHook('onResponse', (request, _reply, done) => {
    // The socket is null if the body was piped on or aborted.
    if (isStopping) (request.socket as Socket | null)?.destroySoon();
    done();
  });
}
