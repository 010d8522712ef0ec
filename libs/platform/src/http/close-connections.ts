import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';

/**
 * A stop waits for every connection, and Node closes only those that rest between two requests at that moment. One that is answered
 * later, or was opened ahead and never used, would outlast the grace.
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
  // An answer that began before the stop could not say so.
  fastify.addHook('onResponse', (request, _reply, done) => {
    // A body that was passed on, or broken off, has let go of its connection.
    if (isStopping) (request.socket as Socket | null)?.destroySoon();
    done();
  });
}
