import type { Gate } from './environment.js';
import { NO, UNKNOWN, YES } from './reading.js';
import type { Count, Reading } from './reading.js';

/** The smallest part of a condition that is true or false by itself. */
export interface Atom {
  readonly op: 'atom';
  /** Place among the atoms of its condition: what a compact trace names it by. */
  readonly index: number;
  readonly kind: 'fact' | 'flag' | 'level' | 'evidence' | 'finding' | 'service' | 'deferred';
  /** In the notation of docs/development/rulebook.md: `maybe(threatsReceived)`, `ev(EV-03)`. */
  readonly text: string;
  /** The fact, flag, level, evidence kind or deferred name it looks at; for services the group. */
  readonly subject: string;
  /** `svc`, `svcAny`: the services, any of which will do. */
  readonly group?: readonly string[];
  /** Which helper, for those who walk conditions. */
  readonly helper: string;
  readonly values?: readonly string[];
  test(reading: Reading): boolean;
  count(reading: Reading): Count;
}

/** For whom a condition is evaluated: inside an absolute bar `stated` evidence counts for nothing (docs/concepts/evidence.md). */
export interface Asker {
  readonly safeguard: string | null;
  readonly bar: boolean;
}

interface FactAtomParts {
  readonly helper: 'maybe' | 'notshown' | 'may' | 'is' | 'not is' | 'over';
  readonly fact: string;
  readonly values: readonly string[];
  readonly limit?: number;
  readonly gate: Gate | undefined;
  readonly pending: readonly string[] | undefined;
  readonly disclosure: boolean;
  readonly asker: Asker;
}

/** Truth by a known value alone. Without evidence the caller takes the more cautious of this and unknown. */
function truthByValue({ helper, values, limit = 0 }: FactAtomParts): (value: unknown) => boolean {
  switch (helper) {
    case 'maybe':
      return (value) => value !== 'no';
    case 'notshown':
      return (value) => value !== 'yes';
    case 'may':
    case 'is': {
      const [only, ...more] = values;
      return more.length === 0 ? (value) => value === only : (value) => values.includes(value as string);
    }
    case 'not is':
      return (value) => !values.includes(value as string);
    case 'over':
      return (value) => (value as number) > limit;
    default:
      return helper satisfies never;
  }
}

function evidenceHolds(reading: Reading, kind: string, asker: Asker): boolean {
  const state = reading.evidence.state(kind, asker.safeguard);
  return state === 'holds' || (state === 'stated' && !asker.bar);
}

export function factAtom(parts: FactAtomParts): Atom {
  const { fact, gate, helper, pending, asker, disclosure } = parts;
  const byValue = truthByValue(parts);
  // What reassures: the truth that an unknown value does not have.
  const reassured = helper === 'is';
  const isGated = (value: unknown): boolean => gate !== undefined && (gate.values === undefined || gate.values.includes(value as string));
  const isEvident = (reading: Reading): boolean => gate === undefined || evidenceHolds(reading, gate.evidence, asker);
  const known = (reading: Reading): unknown => {
    const value = (reading.facts as Record<string, unknown>)[fact];
    if (value === 'unknown' || value === undefined) return disclosure ? 'not-disclosed' : undefined;
    return gate?.statementsOnly?.includes(value as string) === true && !isEvident(reading) ? undefined : value;
  };
  const waits = (reading: Reading, value: unknown): boolean => reading.mode === 'pending' && pending?.includes(value as string) === true;
  const test = (reading: Reading): boolean => {
    const value = known(reading);
    if (reading.mode !== 'record') return value === undefined || waits(reading, value) ? reassured : byValue(value);
    if (value === undefined) return !reassured;
    const truth = byValue(value);
    return truth === reassured && isGated(value) && !isEvident(reading) ? !reassured : truth;
  };
  const count = (reading: Reading): Count => {
    const value = known(reading);
    if (reading.mode !== 'record') return value === undefined || waits(reading, value) || !byValue(value) ? NO : YES;
    if (value === undefined) return UNKNOWN;
    if (byValue(value)) return YES;
    return isGated(value) && !isEvident(reading) ? UNKNOWN : NO;
  };
  const values = parts.limit === undefined ? parts.values : [String(parts.limit)];
  const name = helper === 'not is' ? 'is' : helper;
  const text = `${helper === 'not is' ? 'not ' : ''}${name}(${[fact, ...values].join(', ')})`;
  return { op: 'atom', index: 0, kind: 'fact', text, subject: fact, helper, values, test, count };
}

/** A three-valued entry of the destination profile. Profiles carry their own sources: no evidence of the case gates them. */
export function flagAtom(helper: 'maybe' | 'notshown' | 'is' | 'not is', flag: string, values: readonly string[]): Atom {
  const value = (reading: Reading): string => reading.flags[flag] ?? 'unknown';
  const byFlag = (at: string): boolean => {
    if (helper === 'maybe') return at !== 'no';
    if (helper === 'notshown') return at !== 'yes';
    return (at !== 'unknown' && values.includes(at)) === (helper === 'is');
  };
  const test = (reading: Reading): boolean => {
    const at = value(reading);
    return at === 'unknown' && reading.mode !== 'record' ? helper === 'is' : byFlag(at);
  };
  const text = `${helper === 'not is' ? 'not is' : helper}(${[`c.${flag}`, ...values].join(', ')})`;
  return {
    op: 'atom',
    index: 0,
    kind: 'flag',
    text,
    subject: flag,
    helper,
    values,
    test,
    count: (reading) => (value(reading) === 'unknown' ? (reading.mode === 'record' ? UNKNOWN : NO) : byFlag(value(reading)) ? YES : NO),
  };
}

function neverCounted(): never {
  throw new Error('only factors are counted, and they are made of facts and flags');
}

/** `unknown` ranks with the worst (docs/concepts/destinations.md): an unread level is at least everything. */
export function levelAtom(level: string, scale: readonly string[], floor: string): Atom {
  const least = scale.indexOf(floor);
  const test = (reading: Reading): boolean => {
    const at = scale.indexOf(reading.level(level) ?? 'unknown');
    return at === -1 || scale[at] === 'unknown' || at >= least;
  };
  return {
    op: 'atom',
    index: 0,
    kind: 'level',
    text: `atLeast(${level}, ${floor})`,
    subject: level,
    helper: 'atLeast',
    values: [floor],
    test,
    count: neverCounted,
  };
}

/** The fact that an adverse finding sets; while that waits for an act (a new examination), the finding does. */
export type SetByFinding = { readonly fact: string; readonly pending: readonly string[] } | null;

const findingWaits = (reading: Reading, sets: SetByFinding): boolean =>
  reading.mode === 'pending' && sets?.pending.includes((reading.facts as Record<string, string>)[sets.fact] ?? '') === true;

export function evidenceAtom(kind: string, asker: Asker, sets: SetByFinding): Atom {
  const test = (reading: Reading): boolean => {
    const state = reading.evidence.state(kind, asker.safeguard);
    if (state === 'holds' || (state === 'stated' && !asker.bar)) return true;
    if (reading.mode === 'record') return false;
    return state !== 'adverse' || findingWaits(reading, sets);
  };
  return {
    op: 'atom',
    index: 0,
    kind: 'evidence',
    text: `ev(${kind})`,
    subject: kind,
    helper: 'ev',
    test,
    count: neverCounted,
  };
}

/** An adverse finding of a kind that no later paper has answered. It is on file or it is not: of it there is no unknown. */
export function findingAtom(helper: 'against' | 'not against', kind: string, sets: SetByFinding): Atom {
  const test = (reading: Reading): boolean => (reading.evidence.isAgainst(kind) && !findingWaits(reading, sets)) === (helper === 'against');
  return {
    op: 'atom',
    index: 0,
    kind: 'finding',
    text: `${helper}(${kind})`,
    subject: kind,
    helper,
    test,
    count: neverCounted,
  };
}

export function serviceAtom(helper: 'svc' | 'svcAny', group: readonly string[]): Atom {
  const test = (reading: Reading): boolean => reading.servicesThere;
  return {
    op: 'atom',
    index: 0,
    kind: 'service',
    text: `${helper}(${group.join(', ')})`,
    subject: group.join(', '),
    helper,
    group,
    test,
    count: neverCounted,
  };
}

export function deferredAtom(name: string): Atom {
  const test = (reading: Reading): boolean => reading.servicesThere;
  return {
    op: 'atom',
    index: 0,
    kind: 'deferred',
    text: name,
    subject: name,
    helper: 'deferred',
    test,
    count: neverCounted,
  };
}
