import { until } from '@safeguard/testing';
import { register, tally } from './load.js';
import type { Part, RunningSystem } from './running-system.js';

/** 2,000 registrations as stated, and the death of every part, with TEST_FULL=1; fewer, and those that all others need, otherwise. */
const IS_FULL = process.env['TEST_FULL'] === '1';
const COUNT = IS_FULL ? 2_000 : 120;
const ALWAYS: readonly Part[] = ['intake', 'rabbitmq', 'postgres'];
const DYING: readonly Part[] = IS_FULL ? ['gateway', 'country-risk', 'reintegration-partner', 'notification', ...ALWAYS] : ALWAYS;
const SETTLE_MS = 120_000;

/** The tests of a system whose parts are killed under load; `running` gives one that somebody else started, and removes. */
export function describeDeaths(running: () => RunningSystem): void {
  describe(`a death in the middle of ${String(COUNT)} registrations loses nothing and doubles nothing`, () => {
    let system: RunningSystem;
    beforeAll(async () => {
      system = running();
      await system.ready();
      // A quorum queue declared in the last second before the broker dies is lost with what it holds: let them settle.
      await new Promise((resolve) => setTimeout(resolve, 2_000));
    }, 420_000);

    test.each(DYING)(
      'kill -9 of %s',
      async (part) => {
        const began = Date.now();
        let died: Promise<void> | undefined;
        await register(system, part, COUNT, (done) => {
          if (done === Math.floor(COUNT * 0.4)) died = system.crash(part);
        });
        await died;
        await system.ready();
        const all = {
          returns: COUNT,
          reviewedOtherThanOnce: 0,
          askedOtherThanOnce: 0,
          alertedOtherThanOnce: 0,
          awaitingSupport: COUNT,
          onTheWay: 0,
          deadLetters: 0,
          unsent: 0,
        };
        const settled = until(async () => {
          const now = await tally(system, part);
          return JSON.stringify(now) === JSON.stringify(all) ? now : undefined;
        }, SETTLE_MS);
        expect(await settled.catch(() => tally(system, part))).toEqual(all);
        process.stderr.write(
          `${part}: ${String(COUNT)} registered, reviewed and asked once, in ${((Date.now() - began) / 1000).toFixed(1)} s\n`,
        );
      },
      300_000,
    );
  });
}
