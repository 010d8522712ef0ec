/** In looks, which are a minute apart. The rarest task is tried every ten minutes. */
const [TOO_LONG, OVER_AFTER] = [10, 12];
const OFTEN = 3;

/** Tells what goes wrong again and again from what went wrong once or twice. */
export class Trouble {
  private hasHappened = false;
  private quietFor = Infinity;
  private lastedFor = 0;
  private seen = 0;

  happened(): void {
    this.hasHappened = true;
  }

  /** Asked once a minute: whether it began ten minutes ago or more, and has happened again since the last look. */
  look(): boolean {
    this.quietFor = this.hasHappened ? 0 : this.quietFor + 1;
    this.lastedFor = this.quietFor >= OVER_AFTER ? 0 : this.lastedFor + 1;
    this.seen = this.lastedFor === 0 ? 0 : this.seen + Number(this.hasHappened);
    this.hasHappened = false;
    return this.quietFor === 0 && this.lastedFor > TOO_LONG && this.seen >= OFTEN;
  }
}
