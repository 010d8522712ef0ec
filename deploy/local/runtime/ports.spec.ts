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

/** Spawns a competing start that requests these ports, reports which it got, and keeps them. */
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

test('concurrent starts never get the same port, even before any of them listens', async () => {
  const wanted = [await claimPort(), await claimPort(), await claimPort()];
  wanted.forEach(releasePort);
  const starters = Array.from({ length: 6 }, () => starter([...wanted, 0, 0]));
  try {
    const got = await Promise.all(starters.map((each) => each.got));
    expect(new Set(got.flat()).size).toBe(6 * 5);
    for (const port of wanted) expect(got.flat()).toContain(port); // One of them got the preferred port.
  } finally {
    await Promise.all(starters.map(({ child }) => stopChild(child, { signal: 'SIGKILL' })));
  }
  expect(await claimPort(wanted[0])).toBe(wanted[0]); // A killed process keeps no claim.
});

test('a port in use is not handed out, and the failed attempt does not claim it', async () => {
  const server = await listenOn(0);
  const { port } = server.address() as AddressInfo;
  expect(await claimPort(port)).not.toBe(port);
  await expect(claimThisPort(port)).rejects.toThrow(`Port ${String(port)} on 127.0.0.1 is taken.`);
  await close(server);
  expect(await claimThisPort(port)).toBe(port);
});

test('a restarted server gets its port again, and no other caller in the process does', async () => {
  const port = await claimPort();
  expect(await claimThisPort(port)).toBe(port);
  expect(await claimPort(port)).not.toBe(port);
  releasePort(port);
  expect(await claimPort(port)).toBe(port);
});

test('a spare port lies outside the range that the system uses for outgoing connections', async () => {
  const port = await claimPort();
  releasePort(port);
  expect(port).toBeLessThan(32_768);
});
