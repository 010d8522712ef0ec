import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';

/** On one connection. Node reads on while they wait, so they need a limit. */
const MOST_WAITING = 32;

/**
 * A request that was sent behind another begins when that is answered. Node never closes an answer that waits behind another when their
 * connection is dropped: what it holds (a connection to a service, a file, a live stream) would be held for good.
 */
export function answerOneAfterAnother(fastify: FastifyInstance): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket, more: number): void => {
    const now = (waiting.get(socket) ?? 0) + more;
    waiting.set(socket, now);
    if (now > MOST_WAITING) socket.destroy();
  };
  fastify.addHook('onRequest', ({ socket }, { raw }, done) => {
    if (raw.socket !== null) {
      done();
      return;
    }
    count(socket, 1);
    raw.once('socket', () => {
      count(socket, -1);
      // Node has not finished handing the connection over.
      if (!socket.destroyed) process.nextTick(done);
    });
  });
}
