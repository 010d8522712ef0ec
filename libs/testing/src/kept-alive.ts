import { Agent } from 'node:http';

/** For supertest's `agent()`, which otherwise opens a connection for every request. */
export const KEPT_ALIVE = new Agent({ keepAlive: true, timeout: 2_000 });
