/** Far beyond what a burst of honest work leaves waiting. */
const MOST_WAITING = 10_000;

/** Places that are given in the order of asking. The pool's own queue has no end, no time limit, and no way out of it. */
export class WaitingLine {
  private readonly waiting = new Set<(hasPlace: boolean) => void>();

  constructor(
    private free: number,
    private readonly waitMs: number,
  ) {}

  /** False where too many wait, or the wait is too long. Whoever got a place must `leave` it. */
  enter(): boolean | Promise<boolean> {
    if (this.free > 0) {
      this.free -= 1;
      return true;
    }
    if (this.waiting.size >= MOST_WAITING) return false;
    return new Promise((resolve) => {
      const end = (hasPlace: boolean): void => {
        clearTimeout(timer);
        this.waiting.delete(end);
        resolve(hasPlace);
      };
      const timer = setTimeout(end, this.waitMs, false);
      this.waiting.add(end);
    });
  }

  leave(): void {
    const [next] = this.waiting;
    if (next === undefined) this.free += 1;
    else next(true);
  }
}
