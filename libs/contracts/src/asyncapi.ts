import { schemaOf } from './asyncapi-schema.js';
import type { Schema } from './asyncapi-schema.js';
import type { MessageClass } from './message.js';
import { CONSUMERS, EVENTS, laneOf, LIVE_EVENTS, QUESTIONS } from './messages.js';

/** The headers of every message: CloudEvents 1.0 binary mode and W3C trace context. */
function headersSchema({ type, version }: MessageClass): Schema {
  return {
    type: 'object',
    required: ['specversion', 'id', 'type', 'source', 'subject', 'time', 'dataschema'].map((name) => `cloudEvents:${name}`),
    properties: {
      'cloudEvents:specversion': { const: '1.0' },
      'cloudEvents:id': { type: 'string', format: 'uuid', description: 'Consumers use this ID to detect duplicates.' },
      'cloudEvents:type': { const: type },
      'cloudEvents:source': { type: 'string', pattern: '^/safeguard/' },
      'cloudEvents:subject': { type: 'string', description: 'The aggregate the message is about.' },
      'cloudEvents:time': { type: 'string', format: 'date-time' },
      'cloudEvents:dataschema': { const: `urn:safeguard:message:${type}:${String(version)}` },
      traceparent: { type: 'string' },
    },
  };
}

const nameOf = (messageClass: MessageClass): string => messageClass.name;
const message = (messageClass: MessageClass): Schema => ({
  name: messageClass.type,
  title: nameOf(messageClass),
  contentType: 'application/json',
  headers: headersSchema(messageClass),
  payload: schemaOf(messageClass),
});

const exchangeOf = (messageClass: MessageClass): string => (LIVE_EVENTS.includes(messageClass) ? 'safeguard.live' : 'safeguard.events');

function eventChannel(messageClass: MessageClass): Schema {
  return {
    address: messageClass.type,
    description: `Version ${String(messageClass.version)}. Routing key on the topic exchange ${exchangeOf(messageClass)}.`,
    messages: { [nameOf(messageClass)]: { $ref: `#/components/messages/${nameOf(messageClass)}` } },
    bindings: {
      amqp: {
        is: 'routingKey',
        exchange: { name: exchangeOf(messageClass), type: 'topic', durable: true, autoDelete: false },
        bindingVersion: '0.3.0',
      },
    },
  };
}

function queueChannel(queue: string, messageClass: MessageClass): Schema {
  return {
    address: queue,
    messages: { [nameOf(messageClass)]: { $ref: `#/components/messages/${nameOf(messageClass)}` } },
    bindings: {
      amqp: { is: 'queue', queue: { name: queue, durable: true, exclusive: false, autoDelete: false }, bindingVersion: '0.3.0' },
    },
  };
}

const refs = (messageClass: MessageClass, channel: string): Schema => ({
  channel: { $ref: `#/channels/${channel}` },
  messages: [{ $ref: `#/channels/${channel}/messages/${nameOf(messageClass)}` }],
});

function eventOperations(): [string, Schema][] {
  const sent = EVENTS.map(({ message: event, from }): [string, Schema] => [
    `send${nameOf(event)}`,
    { action: 'send', summary: `Sent by ${from}.`, ...refs(event, nameOf(event)) },
  ]);
  const received = Object.entries(CONSUMERS).flatMap(([service, events]) =>
    events.map((event): [string, Schema] => [
      `${service}.on${nameOf(event)}`,
      {
        action: 'receive',
        summary: `${service} consumes this message from the queue ${service}.${laneOf(event)}.`,
        ...refs(event, nameOf(event)),
      },
    ]),
  );
  return [...sent, ...received];
}

function questionOperations(): [string, Schema][] {
  return QUESTIONS.map(({ message: question, answeredBy, answer }): [string, Schema] => [
    `${answeredBy}.answers${nameOf(question)}`,
    {
      action: 'receive',
      summary: `A request with a deadline. ${answeredBy} responds on safeguard.answers. A missing response never counts as confirmation.`,
      ...refs(question, nameOf(question)),
      reply: {
        address: { location: '$message.header#/replyTo' },
        channel: { $ref: '#/channels/answers' },
        messages: [{ $ref: `#/channels/answers/messages/${answer.name}` }],
      },
    },
  ]);
}

/** Generates the system's AsyncAPI 3 document, which is checked in as `docs/asyncapi.json`. */
export function asyncApiDocument(): Schema {
  const events = EVENTS.map(({ message: event }) => event);
  const questions = QUESTIONS.map(({ message: question }) => question);
  const answers = [...new Set(QUESTIONS.map(({ answer }) => answer))];
  return {
    asyncapi: '3.0.0',
    info: {
      title: 'Return safeguard: messages between the services',
      version: '0.5.0',
      description:
        'Payloads carry only pseudonymous references, and no class A personal data. Messages are delivered at least once and in ' +
        'any order. Use revisions and versions to find the latest.',
      license: { name: 'EUPL-1.2', url: 'https://eupl.eu/1.2/en/' },
    },
    defaultContentType: 'application/json',
    channels: Object.fromEntries([
      ...events.map((event) => [nameOf(event), eventChannel(event)] as const),
      ...QUESTIONS.map(
        ({ message: question, answeredBy }) => [nameOf(question), queueChannel(`${answeredBy}.requests`, question)] as const,
      ),
      [
        'answers',
        { address: null, messages: Object.fromEntries(answers.map(({ name }) => [name, { $ref: `#/components/messages/${name}` }])) },
      ],
    ]),
    operations: Object.fromEntries([...eventOperations(), ...questionOperations()]),
    components: {
      messages: Object.fromEntries([
        ...[...events, ...questions].map((each) => [nameOf(each), message(each)] as const),
        ...answers.map(
          (answer) =>
            [
              answer.name,
              {
                name: answer.name.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase(),
                contentType: 'application/json',
                payload: schemaOf(answer),
              },
            ] as const,
        ),
      ]),
    },
  };
}

/** Returns the document's text exactly as it is checked in. */
export function asyncApiText(): string {
  return `${JSON.stringify(asyncApiDocument(), null, 2)}\n`;
}
