import { ReturnSubmitted } from '@safeguard/contracts';
import { newId, traceFrom } from '@safeguard/platform';
import { submitted } from '../test/harness.js';
import { envelopeHeaders, readEnvelope } from './envelope.js';
import type { Headers } from './envelope.js';

const message = submitted();
const headers = (changes: Record<string, unknown> = {}): Record<string, unknown> => ({
  ...envelopeHeaders({
    id: newId(),
    messageClass: ReturnSubmitted,
    message,
    service: 'intake',
    at: new Date('2026-03-01T10:00:00Z'),
    trace: traceFrom('00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01'),
  }),
  ...changes,
});
const read = (changes?: Record<string, unknown>): ReturnType<typeof readEnvelope> =>
  readEnvelope({ properties: { headers: headers(changes) as Headers } as never });

test('message headers conform to CloudEvents 1.0 in binary mode, with W3C trace context', () => {
  expect(headers()).toEqual({
    'cloudEvents:specversion': '1.0',
    'cloudEvents:id': expect.any(String) as string,
    'cloudEvents:type': 'return.submitted',
    'cloudEvents:source': '/safeguard/intake',
    'cloudEvents:subject': message.caseRef,
    'cloudEvents:time': '2026-03-01T10:00:00.000Z',
    'cloudEvents:dataschema': 'urn:safeguard:message:return.submitted:1',
    traceparent: expect.stringMatching(/^00-0af7651916cd43dd8448eb211c80319c-[0-9a-f]{16}-01$/) as string,
  });
});

test('an envelope that is written can be read back', () => {
  expect(read()).toMatchObject({
    type: 'return.submitted',
    version: 1,
    subject: message.caseRef,
    source: '/safeguard/intake',
    failures: 0,
  });
  expect(read({ 'x-safeguard-attempt': 3 })).toMatchObject({ failures: 3 });
});

test.each([
  ['cloudEvents:specversion', '0.3', 'specversion'],
  ['cloudEvents:specversion', undefined, 'specversion'],
  ['cloudEvents:id', 'one', 'id is not a UUID'],
  ['cloudEvents:id', 7, 'id is not a UUID'],
  ['cloudEvents:type', undefined, 'type is missing'],
  ['cloudEvents:source', '', 'source is missing'],
  ['cloudEvents:subject', 'x'.repeat(201), 'subject'],
  ['cloudEvents:time', 'yesterday', 'time'],
  ['cloudEvents:dataschema', 'urn:safeguard:message:return.revised:1', 'dataschema'],
  ['cloudEvents:dataschema', 'urn:safeguard:message:return.submitted:0', 'dataschema'],
])('%s = %p is not a valid envelope', (name, value, text) => {
  expect(read({ [name]: value })).toContain(text);
});

test.each([-1, 1.5, '2', Number.NaN])('an attempt count of %p is read as zero', (value) => {
  expect(read({ 'x-safeguard-attempt': value })).toMatchObject({ failures: 0 });
});
