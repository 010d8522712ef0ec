import { Portions } from './portions.js';

const failing = (code: string): Error => Object.assign(new Error('refused'), { code });

/** A queue of cases, in which each portion succeeds or fails as a whole. */
function inLine(count: number, failure: (portion: readonly string[]) => Error | false) {
  const line = { due: Array.from({ length: count }, (_, index) => String(index)), blamed: [] as string[], now: 0 };
  const portions = new Portions(
    (caseRef) => line.blamed.push(caseRef),
    () => line.now,
  );
  const work = async (): Promise<number> => {
    const rows = await portions.take(100, ({ limit, except }) => {
      const aside = new Set(except);
      return Promise.resolve(
        line.due
          .filter((each) => !aside.has(each))
          .slice(0, limit)
          .map((caseRef) => ({ caseRef })),
      );
    });
    const taken = rows.map(({ caseRef }) => caseRef);
    const error = failure(taken);
    if (error) throw error;
    line.due = line.due.filter((each) => !taken.includes(each));
    return taken.length;
  };
  const drain = async (): Promise<void> => {
    while ((await portions.next(work)) > 0);
  };
  return { line, drain };
}

test.each([[['0']], [['70']], [['0', '1', '99', '100', '249']]])('when %j fail, no other case waits or is reported', async (broken) => {
  const { line, drain } = inLine(250, (portion) => portion.some((each) => broken.includes(each)) && failing('23514'));
  await drain();
  expect(line).toMatchObject({ due: broken, blamed: broken });
});

test('a failing case is retried after a second, then less often, and at least every five minutes', async () => {
  const tried: number[] = [];
  const { line, drain } = inLine(1, (portion) => portion.length > 0 && tried.push(line.now / 1_000) > 0 && failing('23514'));
  for (; line.now < 1_000_000; line.now += 1_000) await drain().then(drain);
  expect(tried).toEqual([0, 1, 5, 21, 85, 341, 641, 941]);
});

test('cases that take a minute to fail are not retried before the others', async () => {
  const { line, drain } = inLine(20, (portion) => {
    if (line.now > 3_600_000) return failing('57P03');
    return portion.some((each) => Number(each) < 8) && (line.now += 60_000) > 0 && failing('57014');
  });
  await drain().catch(() => undefined);
  expect(line.due).toHaveLength(8);
});

test('work that times out is done in smaller portions', async () => {
  const { line, drain } = inLine(250, (portion) => portion.length > 30 && failing('57014'));
  await drain();
  expect(line).toMatchObject({ due: [], blamed: [] });
});

test('no case is reported when the database is down', async () => {
  const { line, drain } = inLine(1, () => failing('57P03'));
  await expect(drain()).rejects.toThrow('refused');
  expect(line.blamed).toEqual([]);
});

test('if every case fails, a thousand are set aside and the round ends', async () => {
  const { line, drain } = inLine(1_100, () => failing('23514'));
  await drain();
  expect(line.blamed).toHaveLength(1_001);
});
