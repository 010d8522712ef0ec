import { pause } from './processes.mjs';

const FIRST_DELAY_MS = 500;
const LONGEST_DELAY_MS = 30_000;
/** Who ran this long was well; its next crash starts with the short delay again. */
const WELL_AFTER_MS = 30_000;

/** The wait before the n-th restart in a row (n from 0): 0.5 s, 1 s, 2 s … 30 s. */
export const restartDelay = (restarts) => Math.min(FIRST_DELAY_MS * 2 ** restarts, LONGEST_DELAY_MS);

/**
 * Keeps one thing running: starts it again after a crash, waiting longer each time. `start` gives
 * `{ ended: Promise, stop(): Promise, kill(): Promise }`; a start that throws counts as a crash, except the first, which is the caller's.
 */
export class Keeper {
  #current;
  #stopping = false;
  #wake = () => undefined;
  #watch = Promise.resolve();

  constructor({ name, start, onCrash = () => undefined, onRestarted = () => undefined }) {
    Object.assign(this, { name, start, onCrash, onRestarted });
  }

  get current() {
    return this.#current;
  }

  async up() {
    this.#current = await this.start();
    this.#watch = this.#keep();
    return this.#current;
  }

  async #keep() {
    let restarts = 0;
    while (!this.#stopping) {
      const since = Date.now();
      await this.#current.ended;
      if (this.#stopping) return;
      if (Date.now() - since > WELL_AFTER_MS) restarts = 0;
      for (let running = false; !running;) {
        const delay = restartDelay(restarts);
        restarts += 1;
        this.onCrash(delay, this.#current);
        await Promise.race([pause(delay), new Promise((resolve) => (this.#wake = resolve))]);
        if (this.#stopping) return;
        try {
          this.#current = await this.start();
          running = true;
        } catch (error) {
          if (this.#stopping) return;
          this.#current = { ended: Promise.resolve(), stop: () => Promise.resolve(), kill: () => Promise.resolve(), failure: error };
        }
      }
      if (this.#stopping) return;
      void Promise.resolve(this.onRestarted(this.#current)).catch(() => undefined); // not waited for: it may crash meanwhile
    }
  }

  /** Ends it for good without waiting for anything. */
  async kill() {
    this.#stopping = true;
    this.#wake();
    await this.#current?.kill();
  }

  /** Ends it for good, also in the middle of a restart. */
  async stop() {
    this.#stopping = true;
    this.#wake();
    await this.#current?.stop();
    await this.#watch.catch(() => undefined);
    await this.#current?.stop(); // what a restart under way has brought up meanwhile
  }
}
