import { asyncApiText } from '@safeguard/contracts';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { breakingApiChanges, breakingMessageChanges } from './breaking-changes.js';
import type { Json } from './breaking-changes.js';

type Change = (parts: Json) => unknown;

const read = (path: string) => readFileSync(new URL(path, import.meta.url));
/** A document as a release published it. Never regenerate one to make a test pass. */
const released = (name: string, version = '0.1.0') => JSON.parse(gunzipSync(read(`released/${version}/${name}.json.gz`)).toString());

describe.each(['0.1.0', '0.2.0'])('since release %s', (version) => {
  test('the HTTP API has no breaking change', () => {
    // test/openapi checks that this file is what the code describes.
    const current = JSON.parse(read('../../docs/openapi.json').toString());
    expect(breakingApiChanges(released('openapi', version), current)).toEqual([]);
  });

  test('the messages have no breaking change', () => {
    expect(breakingMessageChanges(released('asyncapi', version), JSON.parse(asyncApiText()))).toEqual([]);
  });
});

describe('the comparison of HTTP APIs', () => {
  const STOP = '/api/returns/{caseRef}/stop';
  function findings(change: Change) {
    const api = released('openapi');
    const { StopDto: request, StopAnswerDto: response } = api.components.schemas;
    change({ paths: api.paths, operation: api.paths[STOP].post, request, response });
    return breakingApiChanges(released('openapi'), api);
  }

  test.each<[string, Change, string]>([
    ['a removed route', ({ paths }) => delete paths[STOP], 'removed'],
    ['a removed response field', ({ response }) => delete response.properties.stopId, 'properties.stopId'],
    ['a response field of another type', ({ response }) => (response.properties.stopId.type = 'number'), 'stopId.type'],
    ['a response field that may now be null', ({ response }) => (response.properties.stopId.nullable = true), 'stopId.nullable'],
    ['a newly required request field', ({ request }) => request.required.push('cause'), '("cause")'],
    ['a removed optional request field', ({ request }) => delete request.properties.cause, 'properties.cause'],
    ['a removed enum value', ({ request }) => request.properties.channel.enum.pop(), 'channel.enum'],
    ['a new required parameter', ({ operation }) => operation.parameters.push({ name: 'a', in: 'query', required: true }), 'parameters'],
  ])('reports %s', (_, change, finding) => {
    expect(findings(change).filter((each) => each.startsWith(`POST ${STOP}: `))).toContainEqual(expect.stringContaining(finding));
  });

  test('accepts additions and changed descriptions', () => {
    const additions: Change = ({ paths, operation, request, response }) => {
      paths['/api/new'] = { post: structuredClone(operation) };
      operation.description = response.properties.stopId.description = 'Reworded.';
      operation.parameters.unshift({ name: 'optional', in: 'query', required: false, schema: { type: 'string' } });
      operation['x-problems'].unshift('new-problem');
      request.properties.optional = { type: 'object', required: ['inner'], properties: { inner: { type: 'string' } } };
      request.properties.channel.enum.unshift('new-channel');
      response.properties.added = { type: 'string' };
      response.required.unshift('added');
      response.properties.state.enum.unshift('new-state');
    };
    expect(findings(additions)).toEqual([]);
  });
});

describe('the comparison of messages', () => {
  function findings(change: Change) {
    const api = released('asyncapi');
    change({ channels: api.channels, payload: api.components.messages.ReturnDeparted.payload, messages: api.components.messages });
    return breakingMessageChanges(released('asyncapi'), api);
  }

  test.each<[string, Change, string]>([
    ['a removed message', ({ channels }) => delete channels.ReturnDeparted, 'removed'],
    ['another routing key', ({ channels }) => (channels.ReturnDeparted.address = 'return.left'), 'removed'],
    ['a removed message field', ({ payload }) => delete payload.properties.scheduledArrivalAt, 'properties.scheduledArrivalAt'],
    ['a newly required message field', ({ payload }) => payload.required.push('level'), '("level")'],
  ])('reports %s', (_, change, finding) => {
    expect(findings(change)).toContainEqual(expect.stringContaining(finding));
  });

  test('accepts a new message, a new optional field and a new alert code', () => {
    const additions: Change = ({ channels, payload, messages }) => {
      channels.New = { ...channels.ReturnDeparted, address: 'return.new' };
      payload.properties.added = { type: 'string' };
      payload.properties.level.anyOf[0].enum.push('new-level');
      messages.AlertRaised.payload.properties.code.enum.push('AL-99');
    };
    expect(findings(additions)).toEqual([]);
  });
});
