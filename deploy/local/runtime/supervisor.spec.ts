import { once } from 'node:events';
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { Keeper, restartDelay } from './supervisor.mjs';
import { ended, isAlive, stopChild } from './processes.mjs';
import { Undo } from './shutdown.mjs';

const children: ChildProcess[] = [];

/** A throw-away program: runs `code` and then, unless it ended itself, until it is told to stop. */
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

  test('starts a crashed program again, waiting longer each time, and no more once stopped', async () => {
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
    await keeper.stop(); // in the middle of the wait before the next start
    expect(delays).toEqual([500, 1_000]);
    expect(children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)).toEqual([]);
  });

  test('a start that fails counts as a crash; the first one is the caller’s', async () => {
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

  test('a program deaf to SIGTERM is killed after the grace', async () => {
    const keeper = new Keeper({ name: 'deaf', start: program("process.on('SIGTERM', () => undefined); console.log('deaf')") });
    const { process: child } = await keeper.up();
    await once(child.stdout, 'data'); // it has turned deaf
    await keeper.stop();
    expect(child.signalCode).toBe('SIGKILL');
  });
});

describe('Undo', () => {
  test('undoes last in first out, neighbours of a group side by side, each once, and goes on after a failure', async () => {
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

  test('what comes up while everything stops is stopped too', async () => {
    const undo = new Undo();
    await undo.run();
    let stopped = false;
    undo.add('late', () => {
      stopped = true;
    });
    await undo.run();
    expect(stopped).toBe(true);
  });

  test('in a hurry kills also what a clean stop is waiting for', async () => {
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
