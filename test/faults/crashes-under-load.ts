import { FULL_RUN, until } from '@safeguard/testing';
import { enterCrisis, register, renewals, tally } from './load.js';
import type { Part, RunningSystem } from './running-system.js';

const COUNT = FULL_RUN ? 2_000 : 24;
const CRASHED_PARTS: readonly Part[] = [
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

/** Defines the tests that kill each process under load. The caller starts and removes the system that `running` returns. */
export function describeCrashes(running: () => RunningSystem): void {
  describe(`a crash during ${String(COUNT)} registrations loses and duplicates nothing`, () => {
    let system: RunningSystem;
    beforeAll(async () => {
      system = running();
      await system.ready();
      // Waits for the queues to settle. A quorum queue declared in the last second before the broker dies is lost with its messages.
      await new Promise((resolve) => setTimeout(resolve, 2_000));
    });

    test.each(CRASHED_PARTS)('kill -9 of %s', async (part) => {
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
    });

    // Runs only in the full run, which has enough cases. Fewer cases are renewed in one or two transactions, which leaves no moment to
    // interrupt.
    if (FULL_RUN)
      test('the system recovers from kill -9 of country-risk, intake and the broker while a crisis renews all reviews', async () => {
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
      });
  });
}
