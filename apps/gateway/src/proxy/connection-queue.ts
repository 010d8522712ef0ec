/** The queue's size limit, far above the number of requests that a legitimate burst leaves waiting. */
const MAX_WAITING = 10_000;

/** A first-in, first-out queue for connection slots. The pool's own queue has no size limit, no timeout and no cancellation. */
export class ConnectionQueue {
  private readonly waiting = new Set<(hasSlot: boolean) => void>();

  constructor(
    private free: number,
    private readonly waitMs: number,
  ) {}

  /** Waits for a slot. Returns false if the queue is full or the wait times out. A caller that gets a slot must call `leave`. */
  enter(): boolean | Promise<boolean> {
    if (this.free > 0) {
      this.free -= 1;
      return true;
    }
    if (this.waiting.size >= MAX_WAITING) return false;
    return new Promise((resolve) => {
      const end = (hasSlot: boolean): void => {
        clearTimeout(timer);
        this.waiting.delete(end);
        resolve(hasSlot);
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
