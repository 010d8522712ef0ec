import { FULL_RUN, until } from '@safeguard/testing';
import { enterCrisis, register, renewals, tally } from './load.js';
import type { Part, RunningSystem } from './running-system.js';

const COUNT = FULL_RUN ? 2_000 : 24;
const DYING: readonly Part[] = [
  'gateway',
  'issuer',
  'country-risk',
  'reintegration-partner',
  'notification',
  'intake',
  'rabbitmq',
  'postgres',
];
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

    // Fewer cases are renewed in one or two transactions, which have no middle.
    if (FULL_RUN)
      test('kill -9 of country-risk, intake and the broker while a crisis renews all their reviews', async () => {
        await register(system, 'crisis', COUNT, () => undefined);
        await until(async () => (await tally(system, 'crisis')).awaitingSupport === COUNT, SETTLE_MS);
        await enterCrisis(system);
        const { cases, made } = await until(() => renewals(system).then((now) => now.made > 0 && now));
        await system.crash('country-risk');
        expect(made).toBeLessThan(cases);
        await until(async () => (await renewals(system)).arrived > made, SETTLE_MS);
        await Promise.all([system.crash('intake'), system.crash('rabbitmq')]);
        await system.ready();
        await until(async () => (await renewals(system)).blocked === cases, SETTLE_MS).catch(() => undefined);
        await until(async () => (await tally(system, 'crisis')).onTheWay === 0, SETTLE_MS);
        expect(await renewals(system)).toEqual({ cases, made: cases, arrived: cases, doubled: 0, blocked: cases });
        expect((await tally(system, 'crisis')).deadLetters).toBe(0);
      }, 600_000);
  });
}
