import { isUtf8 } from 'node:buffer';
import { FieldProblems, Problem } from '../problem/problem.js';

/** The maximum nesting depth, which exceeds that of all our records. Deeper input could only exhaust the stack of code that walks it. */
const MAX_DEPTH = 32;
/** Built-in object property names. As data, they could only confuse code that walks, prints or copies the value. */
const FORBIDDEN: ReadonlySet<string> = new Set([
  '__proto__',
  'constructor',
  'prototype',
  'toString',
  'valueOf',
  'toJSON',
  'hasOwnProperty',
]);
const UNSTORABLE = 'holds a character that no text may hold (U+0000 or half a surrogate pair)';

/**
 * Parses a JSON body strictly: valid UTF-8, no prototype names, bounded depth, and only strings that PostgreSQL can store. No person's name
 * may be stored with replacement characters. Duplicate fields are rejected, so that a stated danger cannot be overridden by a later "no".
 * An empty body counts as absent.
 */
export function readJson(body: Buffer): unknown {
  if (body.length === 0) return undefined;
  if (!isUtf8(body)) throw unreadable('The body is not valid UTF-8.');
  let value: unknown;
  try {
    value = JSON.parse(body.toString('utf8'));
  } catch {
    throw unreadable('The body is not valid JSON.');
  }
  if (check(value) < membersIn(body)) throw unreadable('The body repeats a field within one object. Remove the duplicate.');
  return value;
}

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COLON = 0x3a;

/** Counts the object members as written, by the colons outside strings. The text must be valid JSON. */
function membersIn(json: Buffer): number {
  let members = 0;
  let inString = false;
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    if (byte === QUOTE) inString = !inString;
    else if (inString) at += byte === BACKSLASH ? 1 : 0;
    else if (byte === COLON) members += 1;
  }
  return members;
}

const unreadable = (detail: string): Problem => new Problem('unreadable-body', 400, detail);
const isStorable = (text: string): boolean => !text.includes('\0') && !/\p{Surrogate}/u.test(text);

/** Rejects forbidden content, and returns the total number of object members. */
function check(root: unknown): number {
  let members = 0;
  const waiting: { readonly value: unknown; readonly pointer: string; readonly depth: number }[] = [
    { value: root, pointer: '#', depth: 0 },
  ];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    const { value, pointer, depth } = next;
    if (typeof value === 'string') {
      if (!isStorable(value)) throw new FieldProblems([{ pointer, rule: 'text', detail: UNSTORABLE }]);
    } else if (typeof value === 'object' && value !== null) {
      if (depth >= MAX_DEPTH) throw unreadable(`The body nests deeper than ${String(MAX_DEPTH)} levels.`);
      const entries = Object.entries(value);
      if (!Array.isArray(value)) members += entries.length;
      for (const [key, member] of entries) {
        if (FORBIDDEN.has(key)) throw unreadable('The body contains a forbidden field name.');
        if (!isStorable(key)) throw new FieldProblems([{ pointer, rule: 'text', detail: UNSTORABLE }]);
        if (typeof member === 'string' || (typeof member === 'object' && member !== null)) {
          waiting.push({ value: member, pointer: `${pointer}/${key.slice(0, 80)}`, depth: depth + 1 });
        }
      }
    }
  }
  return members;
}
