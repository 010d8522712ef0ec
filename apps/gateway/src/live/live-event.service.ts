import { AlertAcknowledged, AlertEscalated, AlertRaised, ReturnStatusChanged, ReturnUpdated } from '@safeguard/contracts';
import type { MessageClass } from '@safeguard/contracts';
import { mayHearOfAlert, mayHearOfStatus } from './audience.service.js';
import type { LiveEvent } from './recent-events.js';

export const WATCHED: readonly MessageClass[] = [AlertRaised, AlertAcknowledged, AlertEscalated, ReturnStatusChanged, ReturnUpdated];

const frameOf = (id: string, kind: string, data: Readonly<Record<string, unknown>>): string =>
  `id: ${id}\nevent: ${kind}\ndata: ${JSON.stringify({ kind, ...data })}\n\n`;

/** Null for a message that is no news for browsers. */
export function liveEvent(message: { readonly id: string; readonly type: string; readonly data: object }): LiveEvent | null {
  const { id, type, data } = message;
  if (data instanceof ReturnStatusChanged || data instanceof ReturnUpdated) {
    return {
      mayHear: (reader) => mayHearOfStatus(reader, data),
      frame: frameOf(id, type, { caseRef: data.caseRef, version: data.version }),
    };
  }
  if (data instanceof AlertRaised || data instanceof AlertAcknowledged || data instanceof AlertEscalated) {
    return {
      mayHear: (reader) => mayHearOfAlert(reader, data),
      frame: frameOf(id, type, { alertId: data.alertId, caseRef: data.caseRef ?? null, version: data.version }),
    };
  }
  return null;
}

/** Something may have been missed: fetch again. A stream begins with it. */
export const RESYNC_FRAME = 'event: resync\ndata: {"kind":"resync"}\n\n';
/** The same for somebody who came back too late to be told what they missed. */
export const WINDOW_EXCEEDED_FRAME = 'event: resync\ndata: {"kind":"resync","reason":"window-exceeded"}\n\n';
/** Everything that was missed has been told. */
export const RESUMED_FRAME = 'event: resumed\ndata: {"kind":"resumed"}\n\n';
/** An event, since a page sees no comments: whether news reaches this gateway, and within how many seconds that is said again. */
export const heartbeatFrame = (live: boolean, seconds: number): string =>
  `event: heartbeat\ndata: ${JSON.stringify({ kind: 'heartbeat', live, seconds })}\n\n`;
/** How long a client waits before it connects again, in milliseconds. */
export const RETRY_FRAME = 'retry: 3000\n\n';
