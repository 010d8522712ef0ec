import type { FastifyInstance } from 'fastify';
import type { Schedule } from '../due/schedule.js';

/** Wakes the background work after each request that can leave some. Anonymous reads, such as health probes, let the service rest. */
export function noteRequests(fastify: FastifyInstance, schedule: Schedule): void {
  fastify.addHook('onResponse', ({ method, headers }, _reply, done) => {
    if (method !== 'GET' || headers.authorization !== undefined) schedule.noteActivity();
    done();
  });
}
