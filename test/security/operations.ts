import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Act } from '@safeguard/identity';
import type { Dispatcher } from 'undici';

export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly format?: string;
  readonly minLength?: number;
  readonly minItems?: number;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly example?: unknown;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
}

interface Parameter {
  readonly name: string;
  readonly in: 'path' | 'query' | 'header';
  readonly required?: boolean;
  readonly schema?: Schema;
}

/** One operation of the public API, as described in docs/openapi.json, which another test keeps up to date. */
export interface Operation {
  readonly name: string;
  readonly method: 'get' | 'post' | 'put' | 'patch' | 'delete';
  readonly path: string;
  /** The required permission, or undefined for a public operation. */
  readonly act: Act | undefined;
  readonly parameters: readonly Parameter[];
  readonly body: Schema | undefined;
  /** The schemas of the operation's success responses. */
  readonly answers: readonly Schema[];
  /** The media types of the file or form that it accepts, if any. */
  readonly files: readonly string[];
}

interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Described>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}
interface Content {
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>;
}
interface Described {
  readonly 'x-act'?: Act;
  readonly parameters?: readonly Parameter[];
  readonly requestBody?: Content;
  readonly responses: Readonly<Record<string, Content>>;
}

const JSON_TYPE = 'application/json';

const document = JSON.parse(readFileSync(fileURLToPath(new URL('../../docs/openapi.json', import.meta.url)), 'utf8')) as Document;

export const OPERATIONS: readonly Operation[] = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, { 'x-act': act, parameters = [], requestBody, responses }]) => ({
    name: `${method.toUpperCase()} ${path}`,
    method: method as Operation['method'],
    path,
    act,
    parameters,
    body: requestBody?.content?.[JSON_TYPE]?.schema,
    answers: Object.entries(responses).flatMap(([status, { content }]) =>
      status.startsWith('2') ? (content?.[JSON_TYPE]?.schema ?? []) : [],
    ),
    files: Object.keys(requestBody?.content ?? {}).filter((type) => type !== JSON_TYPE),
  })),
);

/** Returns the response body. A live stream never ends, so it is closed and gives an empty string. */
export async function textOf({ headers, body }: Dispatcher.ResponseData): Promise<string> {
  if (!String(headers['content-type']).startsWith('text/event-stream')) return body.text();
  body.on('error', () => undefined).destroy();
  return '';
}

export const resolved = (schema: Schema): Schema =>
  schema.$ref === undefined ? schema : (document.components.schemas[schema.$ref.split('/').at(-1) ?? ''] ?? {});

const TEXT = 'Written by a test of the rights, and long enough to be a reason.';
const DAY_MS = 86_400_000;
const dayIn = (days: number): string => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);

/** Sample values, by field name, for formats that the schema cannot express. */
const BY_NAME: Readonly<Record<string, () => unknown>> = {
  userId: () => 'https://id.example|somebody',
  officer: () => 'https://id.example|somebody',
  deputy: () => 'https://id.example|somebody-else',
  accounts: () => ['https://id.example|one', 'https://id.example|two'],
  to: () => 'authority-east',
  place: () => 'AL-11',
  from: () => dayIn(1),
  until: () => dayIn(2),
  coversFrom: () => dayIn(10),
  coversTo: () => dayIn(40),
  holidays: () => [dayIn(30)],
  dated: () => dayIn(-3),
  at: () => new Date(Date.now() - 60_000).toISOString(),
  encounteredAt: () => new Date(Date.now() - 60_000).toISOString(),
  timeZone: () => 'Europe/Vienna',
  language: () => 'fr',
  url: () => 'https://receiver.example/hook',
  email: () => 'somebody@clinic.example',
  returns: () => [],
  system: () => 'register',
  number: () => 'F-1',
  counselling: () => ['00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000002'],
  evidence: () => [{ kind: 'EV-14', outcome: 'favourable', basis: 'shown', issuerRole: 'lawyer', validFrom: dayIn(-2) }],
  legs: () => [],
  // Uses a refusal, because consent needs more fields.
  given: () => false,
};

/** Returns the smallest body that the schema accepts, using the values in `given`. */
export function sampleOf(schema: Schema, given: Readonly<Record<string, unknown>> = {}, name = ''): unknown {
  const {
    type,
    enum: values,
    format,
    minLength = 1,
    maxLength = 200,
    items,
    minItems = 1,
    properties = {},
    required = [],
    minimum = 1,
  } = resolved(schema);
  if (Object.hasOwn(given, name)) return given[name];
  if (Object.hasOwn(BY_NAME, name)) return BY_NAME[name]?.();
  if (values !== undefined) return values[0];
  if (type === 'array') return items === undefined ? [] : Array.from({ length: Math.max(1, minItems) }, () => sampleOf(items, given));
  if (type === 'boolean') return true;
  if (type === 'number' || type === 'integer') return minimum;
  if (type === 'string') {
    if (format === 'uuid') return '00000000-0000-4000-8000-000000000000';
    if (format === 'date') return dayIn(1);
    if (format === 'date-time') return new Date(Date.now() + DAY_MS).toISOString();
    return TEXT.slice(0, Math.max(minLength, Math.min(maxLength, TEXT.length)));
  }
  return Object.fromEntries(required.map((field) => [field, sampleOf(properties[field] ?? {}, given, field)]));
}
