/**
 * Ports on loopback, promised to one starter. Looking whether a TCP port is free promises nothing: of two `npm start` that
 * look in the same second both would find it so, and the later one's services might talk to the other's. The UDP port of
 * the same number is used by nobody here, so holding it is the promise: the kernel gives it to one process of the machine
 * and takes it back when that process ends, however it ends.
 */
import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

const HOST = '127.0.0.1';
/** Below those that systems hand out by themselves: any outgoing connection could take one of these before its server listens. */
const SPARE = [20_000, 32_000];
/** A spare port may be in use, or promised to another starter already: a few tries are plenty. */
const TRIES = 20;

/** What this process holds: port number to the socket that holds it. */
const held = new Map();

/** The port when nobody listens on it, else undefined. */
function tryPort(port) {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen({ port, host: HOST, exclusive: true }, () => {
      server.close(() => resolve(port));
    });
  });
}

/** True when the promise is ours from now on. */
function hold(port) {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => {
      socket.close();
      resolve(false);
    });
    socket.bind({ port, address: HOST, exclusive: true }, () => {
      socket.unref();
      held.set(port, socket);
      resolve(true);
    });
  });
}

/** The wanted port on loopback, else another free one. No other starter gets it while this process lives. */
export async function claimPort(wanted = 0) {
  const spare = Array.from({ length: TRIES }, () => randomInt(...SPARE));
  for (const port of wanted === 0 ? spare : [wanted, ...spare]) {
    if (held.has(port) || (await tryPort(port)) === undefined || !(await hold(port))) continue;
    if ((await tryPort(port)) !== undefined) return port; // its former holder may have let it go with a server still on it
    releasePort(port);
  }
  throw new Error(`No free TCP port on ${HOST}.`);
}

/** Exactly this port, which this process may hold already: for a server that comes back where it was. */
export async function claimThisPort(port) {
  if ((held.has(port) || (await hold(port))) && (await tryPort(port)) !== undefined) return port;
  throw new Error(`Port ${port} on ${HOST} is taken.`);
}

/** Gives the promise back; the server on it has ended. */
export function releasePort(port) {
  held.get(port)?.close();
  held.delete(port);
}
