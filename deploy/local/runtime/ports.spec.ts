import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { resolve } from 'node:path';
import { claimPort, claimThisPort, releasePort } from './ports.mjs';
import { stopChild } from './processes.mjs';

const listenOn = (port: number): Promise<Server> =>
  new Promise((done, fail) => {
    const server: Server = createServer().once('error', fail);
    server.listen(port, '127.0.0.1', () => {
      done(server);
    });
  });
const close = (server: Server): Promise<void> =>
  new Promise((done) => {
    server.close(() => {
      done();
    });
  });

/** A starter as another one meets it: a process that wants these ports, says which it got, and keeps them. */
function starter(wanted: readonly number[]) {
  const code = `
    import { claimPort } from ${JSON.stringify(resolve('deploy/local/runtime/ports.mjs'))};
    const got = [];
    for (const port of ${JSON.stringify(wanted)}) got.push(await claimPort(port));
    process.stdout.write(JSON.stringify(got));
    setInterval(() => undefined, 1e6);`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', code], { stdio: ['ignore', 'pipe', 'inherit'] });
  const got = new Promise<number[]>((done) => {
    child.stdout.once('data', (chunk: Buffer) => {
      done(JSON.parse(chunk.toString()) as number[]);
    });
  });
  return { child, got };
}

test('starters of the same second, none of them listening yet, never get the same port', async () => {
  const wanted = [await claimPort(), await claimPort(), await claimPort()];
  wanted.forEach(releasePort);
  const starters = Array.from({ length: 6 }, () => starter([...wanted, 0, 0]));
  try {
    const got = await Promise.all(starters.map((each) => each.got));
    expect(new Set(got.flat()).size).toBe(6 * 5);
    for (const port of wanted) expect(got.flat()).toContain(port); // somebody has the usual one
  } finally {
    await Promise.all(starters.map(({ child }) => stopChild(child, { signal: 'SIGKILL' })));
  }
  expect(await claimPort(wanted[0])).toBe(wanted[0]); // a killed starter keeps nothing
});

test('a port somebody listens on is not given out, and not claimed by the attempt', async () => {
  const server = await listenOn(0);
  const { port } = server.address() as AddressInfo;
  expect(await claimPort(port)).not.toBe(port);
  await expect(claimThisPort(port)).rejects.toThrow(`Port ${String(port)} on 127.0.0.1 is taken.`);
  await close(server);
  expect(await claimThisPort(port)).toBe(port);
});

test('a server that comes back gets its port again, and nobody else of the same process', async () => {
  const port = await claimPort();
  expect(await claimThisPort(port)).toBe(port);
  expect(await claimPort(port)).not.toBe(port);
  releasePort(port);
  expect(await claimPort(port)).toBe(port);
});

test('a spare port is none that the system gives to an outgoing connection meanwhile', async () => {
  const port = await claimPort();
  releasePort(port);
  expect(port).toBeLessThan(32_768);
});
