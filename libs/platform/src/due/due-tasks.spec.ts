import { ClockWatch } from './clock-watch.js';
import { atMostEvery, DueTasks } from './due-tasks.js';

class Tasks extends DueTasks {}

test('a task goes on until nothing is left or its turn is over, and one that fails holds nobody up', async () => {
  let left = 3;
  let endless = 0;
  let failures = 0;
  const tasks = new Tasks(0, [
    { name: 'finite', run: () => Promise.resolve(left === 0 ? 0 : left--) },
    {
      name: 'broken',
      run: () => {
        failures += 1;
        return Promise.reject(new Error('refused'));
      },
    },
    { name: 'endless', run: () => Promise.resolve(++endless) },
  ]);
  await tasks.runDue();
  expect({ left, failures, endless }).toEqual({ left: 0, failures: 1, endless: 50 });
});

test('what falls due while another task has much to do is done after one portion of that', async () => {
  const did: string[] = [];
  let left = 3;
  const doing = (name: string, isDue: () => boolean) => ({ name, run: () => Promise.resolve(isDue() ? did.push(name) : 0) });
  await new Tasks(0, [doing('one', () => did.length === 1), doing('many', () => left-- > 0)]).runDue();
  expect(did).toEqual(['many', 'one', 'many', 'many']);
});

test('a task that failed is tried again while a long round lasts', async () => {
  let attempts = 0;
  const failingOnce = () => (++attempts === 1 ? Promise.reject(new Error('refused')) : Promise.resolve(0));
  const slow = () => new Promise<number>((resolve) => setTimeout(resolve, 5, attempts === 1 ? 1 : 0));
  await new Tasks(1, [
    { name: 'once', run: failingOnce },
    { name: 'slow', run: slow },
  ]).runDue();
  expect(attempts).toBe(2);
});

test('rounds follow each other until the stop, which waits for the one under way', async () => {
  let rounds = 0;
  let underWay = false;
  let reach: () => void = () => undefined;
  const reached = new Promise<void>((resolve) => {
    reach = resolve;
  });
  const tasks = new Tasks(1, [
    {
      name: 'slow',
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

describe('what is due once in a while', () => {
  const HOUR_MS = 3_600_000;
  let now = 0;
  const elapsed = (): number => now;

  test('is done to its end at the start, however many turns that takes, and then rests', async () => {
    let left = 70;
    const portion = () => Promise.resolve(left === 0 ? 0 : left--);
    const tasks = new Tasks(0, [{ name: 'hourly', run: atMostEvery(HOUR_MS, portion, elapsed) }]);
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

  test('is tried again a minute after it failed, not at once and not the next day', async () => {
    const failing = () => Promise.reject(new Error('away'));
    const daily = atMostEvery(24 * HOUR_MS, failing, elapsed);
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
    const tasks = new Tasks(0, [{ name: 'arrival', run }]);
    const stalled: number[] = [];
    for (minute of MINUTES) {
      await tasks.runDue();
      if (tasks.lookForStalled().includes('arrival')) stalled.push(minute);
    }
    expect(stalled).toEqual(expected);
  });

  test.each<[string, (minute: number) => number, number[]]>([
    ['is a year ahead for three minutes', (minute) => (minute >= 2 && minute < 5 ? 365 : 0), [2, 3, 4]],
    ['is a year behind for one', (minute) => (minute === 2 ? -365 : 0), [2]],
    ['leaps twice', (minute) => (minute === 2 || minute === 20 ? 365 : 0), [2, 20]],
    ['leaps and stays', (minute) => (minute >= 2 ? 365 : 0), MINUTES.slice(2, 17)],
    ['is put forward by half a day, thrice', (minute) => Math.min(minute, 3) / 2, []],
  ])('due work waits no longer than it must for a clock that %s', async (_title, daysAhead, expected) => {
    let minute = 0;
    const elapsedMs = () => minute * 60_000;
    const clock = { now: () => new Date(elapsedMs() + daysAhead(minute) * 86_400_000) };
    const [waited, unsigned] = [new Set(MINUTES), new Set(MINUTES)];
    const noted = (left: Set<number>) => () => Promise.resolve(Number(left.delete(minute)));
    const tasks = new Tasks(
      0,
      [
        { name: 'arrival', run: noted(waited) },
        { name: 'log', run: noted(unsigned), byAnyClock: true },
      ],
      new ClockWatch(clock, elapsedMs),
    );
    for (minute of MINUTES) await tasks.runDue();
    expect([[...waited], [...unsigned]]).toEqual([expected, []]);
  });

  test('a task that hangs is stalled', () => {
    const tasks = new Tasks(0, [{ name: 'arrival', run: () => new Promise(() => undefined) }]);
    void tasks.runDue();
    expect(MINUTES.findIndex(() => tasks.lookForStalled().length > 0)).toBe(11);
  });
});
