import { ClockWatch } from './clock-watch.js';
import { DueTasks } from './due-tasks.js';
import { Rest } from './interval.js';
import { Schedule } from './schedule.js';

class Tasks extends DueTasks {}

test('a task runs until its work is done or it reaches its turn limit, and a failing task does not block other tasks', async () => {
  let left = 3;
  let endless = 0;
  let failures = 0;
  const tasks = new Tasks(0, [
    { id: 'finite', description: '', run: () => Promise.resolve(left === 0 ? 0 : left--) },
    {
      id: 'broken',
      description: '',
      run: () => {
        failures += 1;
        return Promise.reject(new Error('refused'));
      },
    },
    { id: 'endless', description: '', run: () => Promise.resolve(++endless) },
  ]);
  await tasks.runDue();
  expect({ left, failures, endless }).toEqual({ left: 0, failures: 1, endless: 50 });
});

test('work that falls due during another task’s backlog runs after one portion of that task', async () => {
  const did: string[] = [];
  let left = 3;
  const doing = (name: string, isDue: () => boolean) => ({
    id: name,
    description: '',
    run: () => Promise.resolve(isDue() ? did.push(name) : 0),
  });
  await new Tasks(0, [doing('one', () => did.length === 1), doing('many', () => left-- > 0)]).runDue();
  expect(did).toEqual(['many', 'one', 'many', 'many']);
});

test('an idle service runs its tasks only at a known deadline, at the slow poll, and after activity', async () => {
  const dueAt = 100;
  let second = 0;
  let round = () => Promise.resolve(0);
  class SteppedSchedule extends Schedule {
    repeat(_everyMs: number, work: () => Promise<number>) {
      round = work;
      return { stop: () => Promise.resolve() };
    }
  }
  const schedule = new SteppedSchedule(() => second * 1_000);
  const ranAt: number[] = [];
  const run = () => {
    ranAt.push(second);
    return Promise.resolve(0);
  };
  const dueInMs = () => Promise.resolve(dueAt > second ? (dueAt - second) * 1_000 : null);
  await Object.assign(new Tasks('1s', [{ id: 'state', description: '', run, dueInMs }]), { schedule }).onApplicationBootstrap();
  for (; second <= 121; second += 1) {
    if (second === 120) schedule.noteActivity();
    await round();
  }
  expect(ranAt.slice(59)).toEqual([59, 60, 61, 91, 100, 120, 121]);
});

test('a failed task is retried during a long round', async () => {
  let attempts = 0;
  const failingOnce = () => (++attempts === 1 ? Promise.reject(new Error('refused')) : Promise.resolve(0));
  const slow = () => new Promise<number>((resolve) => setTimeout(resolve, 5, attempts === 1 ? 1 : 0));
  await new Tasks(1, [
    { id: 'once', description: '', run: failingOnce },
    { id: 'slow', description: '', run: slow },
  ]).runDue();
  expect(attempts).toBe(2);
});

test('rounds repeat until shutdown, which waits for the current one', async () => {
  let rounds = 0;
  let underWay = false;
  let reach: () => void = () => undefined;
  const reached = new Promise<void>((resolve) => {
    reach = resolve;
  });
  const tasks = new Tasks(1, [
    {
      id: 'slow',
      description: '',
      run: async () => {
        underWay = true;
        rounds += 1;
        if (rounds === 2) reach();
        await new Promise((resolve) => setTimeout(resolve, 20));
        underWay = false;
        return 0;
      },
    },
  ]);
  await tasks.onApplicationBootstrap();
  await reached;
  await tasks.onModuleDestroy();
  expect({ underWay, rounds }).toEqual({ underWay: false, rounds: 2 });
});

describe('a task that is due at intervals', () => {
  const HOUR_MS = 3_600_000;
  let now = 0;
  const elapsed = (): number => now;

  test('runs to completion at start, however many turns that takes, and then pauses', async () => {
    let left = 70;
    const portion = () => Promise.resolve(left === 0 ? 0 : left--);
    const rest = new Rest('1h', elapsed);
    const tasks = new Tasks(0, [{ id: 'hourly', description: '', run: () => rest.runIfOver(portion) }]);
    await tasks.runDue();
    await tasks.runDue();
    expect(left).toBe(0);
    left = 1;
    now += HOUR_MS - 1;
    await tasks.runDue();
    expect(left).toBe(1);
    now += 1;
    await tasks.runDue();
    expect(left).toBe(0);
  });

  test('skips rounds until its pause is ended', async () => {
    let runs = 0;
    const run = () => Promise.resolve(runs++).then(() => 0);
    const tasks = new Tasks('1s', [{ id: 'hourly', description: '', every: '1h', run }]);
    await tasks.runDue();
    await tasks.runDue();
    expect(runs).toBe(1);
    tasks.endRests();
    await tasks.runDue();
    expect(runs).toBe(2);
  });

  test('is retried a minute after a failure, neither at once nor the next day', async () => {
    const failing = () => Promise.reject(new Error('away'));
    const rest = new Rest('24h', elapsed);
    const daily = () => rest.runIfOver(failing);
    await expect(daily()).rejects.toThrow('away');
    expect(await daily()).toBe(0);
    now += 60_000;
    await expect(daily()).rejects.toThrow('away');
  });
});

describe('in the course of half an hour', () => {
  const MINUTES = Array.from({ length: 30 }, (_, minute) => minute);

  test.each([
    ['that fails every five minutes is stalled after ten', [0, 5, 10, 15], '23514', [10, 15]],
    ['that always takes too long for the database is stalled', MINUTES, '57014', MINUTES.slice(10)],
    ['that fails for some minutes, and once much later, is not', [0, 1, 2, 3, 20], '23514', []],
    ['that fails twice is not', [0, 11], '23514', []],
    ['that never gets a connection is stalled', MINUTES, '53300', MINUTES.slice(10)],
  ])('a task %s', async (_title, failsIn, code, expected) => {
    let minute = 0;
    const run = () => (failsIn.includes(minute) ? Promise.reject(Object.assign(new Error('refused'), { code })) : Promise.resolve(0));
    const tasks = new Tasks(0, [{ id: 'arrival', description: '', run }]);
    const stalled: number[] = [];
    for (minute of MINUTES) {
      await tasks.runDue();
      if (tasks.findStalled().includes('arrival')) stalled.push(minute);
    }
    expect(stalled).toEqual(expected);
  });

  test.each<[string, (minute: number) => number, number[]]>([
    ['is a year ahead for three minutes', (minute) => (minute >= 2 && minute < 5 ? 365 : 0), [2, 3, 4]],
    ['is a year behind for one', (minute) => (minute === 2 ? -365 : 0), [2]],
    ['leaps twice', (minute) => (minute === 2 || minute === 20 ? 365 : 0), [2, 20]],
    ['leaps and stays', (minute) => (minute >= 2 ? 365 : 0), MINUTES.slice(2, 17)],
    ['is put forward by half a day, thrice', (minute) => Math.min(minute, 3) / 2, []],
  ])('due work waits no longer than necessary for a clock that %s', async (_title, daysAhead, expected) => {
    let minute = 0;
    const elapsedMs = () => minute * 60_000;
    const clock = { now: () => new Date(elapsedMs() + daysAhead(minute) * 86_400_000) };
    const [waited, unsigned] = [new Set(MINUTES), new Set(MINUTES)];
    const noted = (left: Set<number>) => () => Promise.resolve(Number(left.delete(minute)));
    const tasks = new Tasks(
      0,
      [
        { id: 'arrival', description: '', run: noted(waited) },
        { id: 'log', description: '', run: noted(unsigned), runsWhileClockInDoubt: true },
      ],
      new ClockWatch(clock, elapsedMs),
    );
    for (minute of MINUTES) await tasks.runDue();
    expect([[...waited], [...unsigned]]).toEqual([expected, []]);
  });

  test('a task that hangs is reported as stalled', () => {
    const tasks = new Tasks(0, [{ id: 'arrival', description: '', run: () => new Promise(() => undefined) }]);
    void tasks.runDue();
    expect(MINUTES.findIndex(() => tasks.findStalled().length > 0)).toBe(11);
  });
});
