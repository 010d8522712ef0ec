import { once } from 'node:events';
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { Keeper, restartDelay } from './supervisor.mjs';
import { ended, isAlive, stopChild } from './processes.mjs';
import { Undo } from './shutdown.mjs';

const children: ChildProcess[] = [];

/** A throw-away program that runs `code` and then stays alive until it is stopped. */
function program(code: string) {
  return () => {
    const child = spawn(process.execPath, ['-e', `${code}; setInterval(() => undefined, 1e6)`], { stdio: ['ignore', 'pipe', 'ignore'] });
    children.push(child);
    return Promise.resolve({
      process: child,
      ended: ended(child),
      stop: () => stopChild(child, { graceMs: 300 }),
      kill: () => stopChild(child, { signal: 'SIGKILL' }),
    });
  };
}

afterAll(() => {
  for (const child of children) child.kill('SIGKILL');
});

describe('Keeper', () => {
  test.each([
    [0, 500],
    [1, 1_000],
    [2, 2_000],
    [5, 16_000],
    [6, 30_000],
    [50, 30_000],
  ])('waits before restart number %i for %i ms', (restarts, delay) => {
    expect(restartDelay(restarts)).toBe(delay);
  });

  test('restarts a crashed program with growing delays until it is stopped', async () => {
    const delays: number[] = [];
    let twice: () => void = () => undefined;
    const crashedTwice = new Promise<void>((resolve) => (twice = resolve));
    const keeper = new Keeper({
      name: 'crashing',
      start: program('process.exit(3)'),
      onCrash: (delay) => {
        delays.push(delay);
        if (delays.length === 2) twice();
      },
    });
    await keeper.up();
    await crashedTwice;
    await keeper.stop(); // This happens during the wait before the next start.
    expect(delays).toEqual([500, 1_000]);
    expect(children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)).toEqual([]);
  });

  test('a failed restart counts as a crash, and a failed first start is thrown to the caller', async () => {
    const failing = new Keeper({ name: 'failing', start: () => Promise.reject(new Error('no port')) });
    await expect(failing.up()).rejects.toThrow('no port');
    const start = program('');
    let calls = 0;
    const failures: (string | undefined)[] = [];
    let back: (pid: number | undefined) => void = () => undefined;
    const isBack = new Promise<number | undefined>((resolve) => (back = resolve));
    const keeper = new Keeper({
      name: 'sometimes',
      start: async () => {
        calls += 1;
        if (calls === 2) throw new Error('port still taken');
        return start();
      },
      onCrash: (_delay, { failure }: { failure?: Error }) => failures.push(failure?.message),
      onRestarted: ({ process: child }) => {
        back(child.pid);
      },
    });
    const first = await keeper.up();
    first.process.kill('SIGKILL');
    const pid = await isBack;
    expect(failures).toEqual([undefined, 'port still taken']);
    expect(isAlive(pid ?? 0)).toBe(true);
    await keeper.stop();
    expect(isAlive(pid ?? 0)).toBe(false);
  });

  test('a program that ignores SIGTERM is killed after the grace period', async () => {
    const keeper = new Keeper({ name: 'deaf', start: program("process.on('SIGTERM', () => undefined); console.log('deaf')") });
    const { process: child } = await keeper.up();
    await once(child.stdout, 'data'); // The program now ignores SIGTERM.
    await keeper.stop();
    expect(child.signalCode).toBe('SIGKILL');
  });
});

describe('Undo', () => {
  test('runs each entry once in reverse order, runs a group’s entries concurrently, and continues after a failure', async () => {
    const order: string[] = [];
    const undo = new Undo();
    const entry =
      (name: string, ms = 0) =>
      async () => {
        order.push(`${name} begins`);
        await new Promise((resolve) => setTimeout(resolve, ms));
        order.push(`${name} ends`);
      };
    undo.add('lock', entry('lock'));
    undo.add('database', () => Promise.reject(new Error('it resists')));
    undo.add('intake', entry('intake', 30), { group: 'services' });
    undo.add('risk', entry('risk', 10), { group: 'services' });
    undo.add('gateway', entry('gateway'), { group: 'gateway' });
    await Promise.all([undo.run(), undo.run()]);
    expect(order).toEqual([
      ...['gateway begins', 'gateway ends'],
      ...['risk begins', 'intake begins', 'risk ends', 'intake ends'],
      ...['lock begins', 'lock ends'],
    ]);
  });

  test('stops a program that starts during the shutdown', async () => {
    const undo = new Undo();
    await undo.run();
    let stopped = false;
    undo.add('late', () => {
      stopped = true;
    });
    await undo.run();
    expect(stopped).toBe(true);
  });

  test('a hurried shutdown also kills the processes that a clean shutdown is waiting for', async () => {
    const undo = new Undo();
    let release: () => void = () => undefined;
    const hangs = new Promise<void>((resolve) => (release = resolve));
    undo.add('hanging', () => hangs, {
      kill: () => {
        release();
      },
    });
    const running = undo.run();
    undo.hurry();
    await running;
  });
});
