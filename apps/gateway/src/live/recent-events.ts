import type { Role } from '@safeguard/contracts';

/** The fields of a caller that decide which events they receive. */
export interface Reader {
  readonly userId: string;
  readonly organisation: string;
  readonly roles: readonly Role[];
}

/** A notice to a browser that something changed, without the content. The browser fetches what it may see. */
export interface LiveEvent {
  readonly isVisibleTo: (reader: Reader) => boolean;
  readonly frame: string;
}

/** How far back missed events are kept for reconnecting clients. */
const WINDOW_MS = 120_000;
const MAX_EVENTS = 10_000;
/**
 * A client that reconnects from another replica also gets the events from this long before its last event, because replicas receive events
 * in slightly different orders. A duplicate notice is harmless, but a missed notice is not.
 */
const OVERLAP_MS = 5_000;

interface StoredEvent {
  readonly id: string;
  readonly at: number;
  readonly event: LiveEvent;
}

/** Holds the last two minutes of events for reconnecting clients. It is cleared when the feed is interrupted. */
export class RecentEvents {
  private readonly events: StoredEvent[] = [];

  constructor(private readonly now: () => number = () => performance.now()) {}

  add(id: string, event: LiveEvent): void {
    this.events.push({ id, at: this.now(), event });
    const oldest = this.now() - WINDOW_MS;
    let over = Math.max(0, this.events.length - MAX_EVENTS);
    while ((this.events[over]?.at ?? Infinity) < oldest) over += 1;
    // Trims in batches, because shifting the list for every event costs more than keeping a few too many.
    if (over >= MAX_EVENTS / 10) this.events.splice(0, over);
  }

  /** Clears the events, because an interruption has left a gap in them. */
  clear(): void {
    this.events.length = 0;
  }

  /** Returns the events that a client may have missed since `id`. Returns null if that event is too old or unknown. */
  since(id: string): readonly LiveEvent[] | null {
    const last = this.events.findLastIndex((kept) => kept.id === id);
    const lastReceived = this.events[last];
    if (lastReceived === undefined || lastReceived.at < this.now() - WINDOW_MS) return null;
    const from = this.events.findIndex((kept) => kept.at >= lastReceived.at - OVERLAP_MS);
    return this.events.slice(from).flatMap((kept) => (kept.id === id ? [] : [kept.event]));
  }
}
