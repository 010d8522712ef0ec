import { ROLES } from '@safeguard/contracts';
import type { Role } from '@safeguard/contracts';
import { relationsOf } from '@safeguard/identity';
import { randomUUID } from 'node:crypto';
import type { Target } from './known-references.js';
import { resolved, sampleOf } from './operations.js';
import type { Operation, Schema } from './operations.js';
import { OWNER } from './resources.js';
import type { Caller } from './resources.js';

/** A marker in the hostile texts. No response to a rejected request may echo it. */
export const MARK = 'zQx7mArK';

/** A small, fast, seeded random generator (mulberry32). The same seed produces the same requests. */
export class SeededRandom {
  constructor(private seed: number) {}

  /** Returns a number in [0, 1). */
  roll(): number {
    this.seed = (this.seed + 0x6d2b79f5) | 0;
    let t = Math.imul(this.seed ^ (this.seed >>> 15), 1 | this.seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4_294_967_296;
  }
  chance(probability: number): boolean {
    return this.roll() < probability;
  }
  pick<T>(list: readonly T[]): T {
    return list[Math.floor(this.roll() * list.length)] as T;
  }
}

const TEXTS: readonly string[] = [
  `${MARK}' OR '1'='1`,
  `${MARK}'); DROP TABLE act; --`,
  `${MARK}"}],"$where":"1`,
  `<script>${MARK}</script>`,
  `{{${MARK}}}\${7*7}<%= 7*7 %>`,
  `../../../../etc/passwd#${MARK}`,
  `${MARK}\u0000after`,
  `${MARK}\ud800`,
  `\u202e${MARK}\u200b\ufeff`,
  `${MARK}İıſK\u0301𝔸`,
  `=cmd|'/c calc'!A1 ${MARK}`,
  `http://169.254.169.254/latest/${MARK}`,
  `${MARK}\r\nset-cookie: a=b`,
  MARK.repeat(2_000),
  '',
  ' ',
];
const VALUES: readonly unknown[] = [
  ...TEXTS,
  null,
  true,
  0,
  -1,
  1e308,
  -0.5,
  2 ** 53,
  99_999_999_999_999_999_999,
  [],
  {},
  [[[[]]]],
  '9999-99-99',
  '0000-01-01',
  '2026-02-30',
  '-infinity',
  'NaN',
  '00000000-0000-0000-0000-000000000000',
  { toString: MARK, constructor: { prototype: { isAdmin: true } } },
  Array.from({ length: 500 }, () => MARK),
];
const NAMES = ['constructor', 'hasOwnProperty', MARK, 'toString', '$ref', '', 'organisation', 'state', 'revision', 'caseRef'];

/** Returns a body that follows the schema except for one to three faults. Occasionally it is valid. */
function bodyFor(schema: Schema, random: SeededRandom): unknown {
  const body = sampleOf(schema);
  if (random.chance(0.1)) return body;
  if (random.chance(0.05)) return random.pick(VALUES);
  const corrupted = structuredClone(body) as Record<string, unknown>;
  if (typeof corrupted !== 'object' || Array.isArray(corrupted)) return corrupted;
  const fields = Object.keys(resolved(schema).properties ?? {});
  for (let faultCount = 1 + Math.floor(random.roll() * 3); faultCount > 0; faultCount -= 1) {
    const field = fields.length > 0 && random.chance(0.85) ? random.pick(fields) : random.pick(NAMES);
    if (random.chance(0.15)) Reflect.deleteProperty(corrupted, field);
    else Object.defineProperty(corrupted, field, { value: random.pick(VALUES), enumerable: true, configurable: true, writable: true });
  }
  return corrupted;
}

function rawBody(operation: Operation, random: SeededRandom): string | undefined {
  if (operation.body === undefined) return operation.method === 'get' || random.chance(0.8) ? undefined : '{}';
  const text = JSON.stringify(bodyFor(operation.body, random));
  if (random.chance(0.03)) return text.slice(0, -1);
  if (random.chance(0.02)) return '['.repeat(5_000);
  if (random.chance(0.02)) return `{"__proto__":{"admin":true},${text.slice(1)}`;
  return text;
}

const BOUNDARY = 'aBoundary';
/** The first bytes of accepted file types, and of some rejected ones. */
const FILE_HEADERS: readonly Buffer[] = [
  '%PDF-1.7\n',
  '\x89PNG\r\n\x1a\n',
  '\xff\xd8\xff\xe0',
  'PK\x03\x04',
  '\x1f\x8b\x08',
  'caseId,destinationCountry\n',
  'country,value\n',
  '{"caseId":"1"}\n',
  '<?xml version="1.0"?><!DOCTYPE x [<!ENTITY a SYSTEM "file:///etc/passwd">]><x>&a;</x>',
  'MZ',
  '',
].map((text) => Buffer.from(text, 'latin1'));

/** Returns a file or form of the requested media type with invalid content. */
function hostileFile(type: string, random: SeededRandom): Buffer {
  if (type === 'application/x-www-form-urlencoded') {
    const form = new URLSearchParams({ act: random.pick(['confirm', 'decline', MARK]) });
    for (let fields = 3; fields > 0; fields -= 1) form.append(random.pick(NAMES), random.pick(TEXTS));
    return Buffer.from(form.toString());
  }
  const noise = Array.from({ length: Math.floor(random.roll() * 2_000) }, () => Math.floor(random.roll() * 256));
  const content = Buffer.concat([random.pick(FILE_HEADERS), Buffer.from(random.pick(TEXTS)), Buffer.from(noise)]);
  if (type !== 'multipart/form-data') return content;
  const part = `--${BOUNDARY}\r\ncontent-disposition: form-data; name="${random.pick(['file', 'outcome', MARK])}"; filename="../../${MARK}.pdf"\r\n\r\n`;
  return Buffer.concat([Buffer.from(part), content, Buffer.from(random.chance(0.8) ? `\r\n--${BOUNDARY}--\r\n` : '')]);
}

function pathFor({ path, method }: Operation, { names }: Target, random: SeededRandom): string {
  // Deletes rarely target a real resource, because later requests need it.
  const isReal = random.chance(method === 'delete' ? 0.02 : 0.75);
  const isTogether = random.chance(0.7);
  return path.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    const real = names[name] ?? [];
    if (real.length > 0 && isReal) return isTogether ? (real[0] ?? '') : random.pick(real);
    return random.chance(0.5) ? randomUUID() : encodeURIComponent(random.pick(TEXTS).replace('\ud800', '').slice(0, 300));
  });
}

function queryFor({ parameters }: Operation, { names }: Target, random: SeededRandom): string {
  const query = new URLSearchParams();
  for (const { name, in: where, required, schema = {} } of parameters) {
    if (where !== 'query' || !(required === true || random.chance(0.3))) continue;
    const right = names[name]?.[0] ?? String(sampleOf(schema));
    query.append(name, random.chance(0.6) ? right : random.pick([...TEXTS.slice(0, 13), '-1', '1e9', '0x10', 'null']));
    if (random.chance(0.05)) query.append(name, 'twice');
  }
  if (random.chance(0.05)) query.append(random.pick(NAMES), MARK);
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

/** The organisation that owns the test resources, by role. A monitor must belong to a different one. */
const ORGANISATION: Readonly<Partial<Record<Role, string>>> = {
  officer: 'authority-north',
  'senior-officer': 'authority-north',
  identifier: 'authority-north',
  dpo: 'authority-north',
  auditor: 'authority-north',
  'partner-coordinator': 'ngo-harbour',
  'partner-caseworker': 'ngo-harbour',
};

/** Picks a caller, usually an authorised role with a single-use account. For a personal resource it usually picks the owner. */
function callerFor({ act }: Operation, { thing }: Target, name: string, random: SeededRandom): Caller {
  if (typeof thing?.of === 'function' && random.chance(0.8)) return OWNER;
  const entitled = act === undefined ? ROLES : ROLES.filter((role) => relationsOf(role, act).length > 0);
  const role = random.chance(0.9) ? random.pick(entitled) : random.pick(ROLES);
  return { sub: name, role, organisation: ORGANISATION[role] ?? 'elsewhere' };
}

export interface HostileRequest {
  readonly operation: Operation;
  readonly asker: Caller;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Buffer | undefined;
}

/** Builds one faulty request, usually from an authorised caller about an existing resource. `name` is the account's name. */
export function hostileRequest(operation: Operation, target: Target, name: string, random: SeededRandom): HostileRequest {
  const asker = callerFor(operation, target, name, random);
  const fileType = operation.files.length > 0 && random.chance(0.9) ? random.pick(operation.files) : undefined;
  const body = fileType === undefined ? rawBody(operation, random) : hostileFile(fileType, random);
  const headers: Record<string, string> = {
    accept: random.chance(0.03) ? random.pick(['text/html', 'image/png', '*/*;q=x']) : 'application/json',
    'idempotency-key': random.chance(0.05) ? random.pick(['', 'x'.repeat(500), MARK, '1']) : randomUUID(),
    'if-match': random.chance(0.1) ? random.pick([MARK, '*', '"-1"', '"99999999999999999999"', 'W/"1"', '"1","2"']) : '"1"',
    'x-forwarded-for': random.chance(0.05) ? `127.0.0.1, ${MARK}` : '203.0.113.7',
  };
  if (fileType !== undefined) headers['content-type'] = fileType + (fileType === 'multipart/form-data' ? `; boundary=${BOUNDARY}` : '');
  else if (body !== undefined)
    headers['content-type'] = random.chance(0.04)
      ? random.pick(['text/plain', 'application/xml', 'application/json; charset=utf-16', 'text/csv'])
      : 'application/json';
  return { operation, asker, path: pathFor(operation, target, random) + queryFor(operation, target, random), headers, body };
}

/** Returns the field and parameter names that were sent. A problem may repeat these, but never their values. */
export function sentNames({ path, body }: HostileRequest): ReadonlySet<string> {
  const names = new Set(new URLSearchParams(path.split('?')[1]).keys());
  if (Buffer.isBuffer(body))
    for (const [, field, part] of body.toString('latin1').matchAll(/(?:^|&)([^=&]*)=| name="([^"]*)"/g)) names.add(field ?? part ?? '');
  else
    try {
      JSON.parse(body ?? '', (name, value: unknown) => {
        names.add(name);
        return value;
      });
    } catch {
      // A body that is not valid JSON has no field names.
    }
  return names;
}
