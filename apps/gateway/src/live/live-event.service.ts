import { AlertAcknowledged, AlertEscalated, AlertRaised, ReturnStatusChanged, ReturnUpdated } from '@safeguard/contracts';
import { mayReceiveAlert, mayReceiveStatus } from './audience.service.js';
import type { LiveEvent } from './recent-events.js';

const frameOf = (id: string, kind: string, data: Readonly<Record<string, unknown>>): string =>
  `id: ${id}\nevent: ${kind}\ndata: ${JSON.stringify({ kind, ...data })}\n\n`;

/** Converts a message to an event for browsers. Returns null if the message is of no interest to them. */
export function liveEvent(message: { readonly id: string; readonly type: string; readonly data: object }): LiveEvent | null {
  const { id, type, data } = message;
  if (data instanceof ReturnStatusChanged || data instanceof ReturnUpdated) {
    return {
      isVisibleTo: (reader) => mayReceiveStatus(reader, data),
      frame: frameOf(id, type, { caseRef: data.caseRef, version: data.version }),
    };
  }
  if (data instanceof AlertRaised || data instanceof AlertAcknowledged || data instanceof AlertEscalated) {
    return {
      isVisibleTo: (reader) => mayReceiveAlert(reader, data),
      frame: frameOf(id, type, { alertId: data.alertId, caseRef: data.caseRef ?? null, version: data.version }),
    };
  }
  return null;
}

/** Tells the client to fetch everything again, because it may have missed something. A stream begins with this frame. */
export const RESYNC_FRAME = 'event: resync\ndata: {"kind":"resync"}\n\n';
/** The resync frame for a client that reconnected too late to get its missed events. */
export const WINDOW_EXCEEDED_FRAME = 'event: resync\ndata: {"kind":"resync","reason":"window-exceeded"}\n\n';
/** Tells the client that all missed events have been sent. */
export const RESUMED_FRAME = 'event: resumed\ndata: {"kind":"resumed"}\n\n';
/**
 * Reports whether the gateway is receiving messages, and the seconds until the next heartbeat. The heartbeat is sent as an event, because
 * pages cannot read SSE comments.
 */
export const heartbeatFrame = (live: boolean, seconds: number): string =>
  `event: heartbeat\ndata: ${JSON.stringify({ kind: 'heartbeat', live, seconds })}\n\n`;
/** How long a client waits before it connects again, in milliseconds. */
export const RETRY_FRAME = 'retry: 3000\n\n';
