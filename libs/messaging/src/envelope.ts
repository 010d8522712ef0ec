import type { ConsumeMessage, MessagePropertyHeaders } from 'amqplib';
import { isUuid } from '@safeguard/contracts';
import { traceparentOf } from '@safeguard/platform';
import type { Trace } from '@safeguard/platform';
import type { MessageClass } from '@safeguard/contracts';

/**
 * Messages use CloudEvents 1.0 in binary mode (AMQP protocol binding 1.0.2). Attributes are headers with this prefix, and the body is only
 * the payload. Trace context travels in the W3C `traceparent` header, where instrumentation expects it.
 */
const PREFIX = 'cloudEvents:';
const SCHEMA = 'urn:safeguard:message:';
const SCHEMA_PATTERN = /^urn:safeguard:message:([a-z0-9.-]+):([1-9][0-9]{0,3})$/;
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$/;
const MAX_SUBJECT = 200;

/** How often handling this copy of the message has failed before. */
export const ATTEMPT_HEADER = 'x-safeguard-attempt';
/** The id of the dead letter that an operator replayed as this message. */
export const REPLAY_HEADER = 'x-safeguard-replay-of';

export interface Envelope {
  readonly id: string;
  readonly type: string;
  readonly version: number;
  readonly source: string;
  readonly subject: string;
  readonly time: string;
  readonly traceparent: string | undefined;
  /** Failed attempts so far. */
  readonly failures: number;
  readonly replayOf: string | undefined;
}

export type Headers = Record<string, string | number>;

/** Headers of a new message. */
export function envelopeHeaders(event: {
  readonly id: string;
  readonly messageClass: MessageClass;
  readonly message: object;
  readonly service: string;
  readonly at: Date;
  readonly trace: Trace;
}): Headers {
  const { type, version } = event.messageClass;
  return {
    [`${PREFIX}specversion`]: '1.0',
    [`${PREFIX}id`]: event.id,
    [`${PREFIX}type`]: type,
    [`${PREFIX}source`]: `/safeguard/${event.service}`,
    [`${PREFIX}subject`]: event.messageClass.subjectOf(event.message),
    [`${PREFIX}time`]: event.at.toISOString(),
    [`${PREFIX}dataschema`]: `${SCHEMA}${type}:${String(version)}`,
    traceparent: traceparentOf(event.trace),
  };
}

function text(headers: MessagePropertyHeaders | Headers | undefined, name: string): string | undefined {
  const value: unknown = headers?.[name];
  return typeof value === 'string' ? value : undefined;
}

/** Returns the type that a message claims, without validating the rest. Batches are grouped by it. */
export function claimedType(message: Pick<ConsumeMessage, 'properties'>): string | undefined {
  return text(message.properties.headers, `${PREFIX}type`);
}

export function claimedId(headers: MessagePropertyHeaders | Headers | undefined): string | undefined {
  const id = text(headers, `${PREFIX}id`);
  return isUuid(id) ? id : undefined;
}

export function replayOf(headers: MessagePropertyHeaders | undefined): string | undefined {
  const id = text(headers, REPLAY_HEADER);
  return isUuid(id) ? id : undefined;
}

export function failuresOf(headers: MessagePropertyHeaders | undefined): number {
  const failures: unknown = headers?.[ATTEMPT_HEADER];
  return typeof failures === 'number' && Number.isInteger(failures) && failures > 0 ? failures : 0;
}

/** Returns the envelope, or a sentence that says what is wrong with it. */
export function readEnvelope(message: Pick<ConsumeMessage, 'properties'>): Envelope | string {
  const { headers } = message.properties;
  const attribute = (name: string): string | undefined => text(headers, `${PREFIX}${name}`);
  const [id, type, source, subject, time] = ['id', 'type', 'source', 'subject', 'time'].map(attribute);
  if (attribute('specversion') !== '1.0') return 'not a CloudEvent of specversion 1.0';
  if (!isUuid(id)) return 'id is not a UUID';
  if (type === undefined || type === '') return 'type is missing';
  if (source === undefined || source === '') return 'source is missing';
  if (subject === undefined || subject === '' || subject.length > MAX_SUBJECT) return 'subject is missing or too long';
  if (time === undefined || !INSTANT.test(time)) return 'time is not an RFC 3339 instant';
  const schema = SCHEMA_PATTERN.exec(attribute('dataschema') ?? '');
  if (schema?.[1] !== type) return 'dataschema does not name the type and its version';
  return {
    id,
    type,
    version: Number(schema[2]),
    source,
    subject,
    time,
    traceparent: text(headers, 'traceparent'),
    failures: failuresOf(headers),
    replayOf: replayOf(headers),
  };
}
