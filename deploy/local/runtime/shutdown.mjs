import { say } from './progress.mjs';

/** What has to be undone, last in first out; each entry once, however often a stop is asked for. */
export class Undo {
  #entries = [];
  #running;
  #current = [];

  /**
   * `kill` is the way for the impatient; neighbours of one `group` are stopped side by side; what is added while
   * everything stops is stopped too.
   */
  add(name, stop, { kill = stop, group } = {}) {
    this.#entries.push({ name, stop, kill, group });
    if (this.#running) this.#running = this.#running.then(() => this.#all());
  }

  run() {
    this.#running ??= this.#all();
    return this.#running;
  }

  async #all() {
    for (let entry = this.#entries.pop(); entry; entry = this.#entries.pop()) {
      this.#current = [entry];
      while (entry.group !== undefined && this.#entries.at(-1)?.group === entry.group) this.#current.push(this.#entries.pop());
      await Promise.all(this.#current.map(stopOne));
    }
    this.#current = [];
  }

  /** Nothing is waited for any longer: what runs is killed, also what a clean stop is waiting for just now. */
  hurry() {
    for (const { kill } of [...this.#current, ...this.#entries]) void Promise.resolve(kill()).catch(() => undefined);
  }
}

async function stopOne({ name, stop }) {
  try {
    await stop();
  } catch (error) {
    say(`${name} did not stop cleanly: ${error.message}`);
  }
}
