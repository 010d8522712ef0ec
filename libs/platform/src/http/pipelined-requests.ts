import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';

/** The maximum number of waiting requests on one connection. Node keeps reading while they wait. */
const MAX_WAITING = 32;

/**
 * Starts a pipelined request only after the previous response is sent. Node never closes a queued response when its connection drops, so
 * its upstream connection, file or live stream would leak.
 */
export function serialisePipelinedRequests(fastify: FastifyInstance): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket, more: number): void => {
    const now = (waiting.get(socket) ?? 0) + more;
    waiting.set(socket, now);
    if (now > MAX_WAITING) socket.destroy();
  };
  fastify.addHook('onRequest', ({ socket }, { raw }, done) => {
    if (raw.socket !== null) {
      done();
      return;
    }
    count(socket, 1);
    raw.once('socket', () => {
      count(socket, -1);
      // Continues on the next tick, because Node has not finished handing the connection over.
      if (!socket.destroyed) process.nextTick(done);
    });
  });
}
