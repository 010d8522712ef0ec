import type { FactName, FactValue, FieldProblem } from '@safeguard/contracts';
import type { Hint } from '../../registration/create/registration-rows.js';
import { cellKey, codesIn, isDoubted } from './import-codes.js';
import type { CodeTable } from './import-codes.js';

/** A cell that breaks a rule; the detail never quotes it. */
export interface CellProblem {
  readonly column: string;
  readonly rule: string;
  readonly detail: string;
}

const YES = new Set(['1', 'true', 'yes', 'y', 'x', 'checked']);
const NO = new Set(['0', 'false', 'no', 'n', 'unchecked']);

/** A time may follow the day, and nothing else: behind it may stand another day, or that this one is not believed. */
const DAY = /^(\d{4})[-/](\d{2})[-/](\d{2})([T ]\d\d?(:\d\d){1,2}([.,]\d+)?( ?[AP]M)?( ?(Z|UTC|GMT|[+-]\d\d(:?\d\d)?))?)?$/;

interface Place {
  country?: string;
  region?: string;
  stage?: string;
}

/** A row on its way to the body that a request would have: every value remembers the column it came from. */
export class RowDraft {
  readonly facts: Record<string, unknown> = {};
  readonly identity: Record<string, unknown> = {};
  readonly name: Record<string, string> = {};
  readonly contact: Record<string, unknown> = {};
  readonly address: Record<string, string> = {};
  readonly window: Record<string, string> = {};
  readonly event: Place = {};
  readonly references: { system: string; number: string }[] = [];
  readonly hints: Hint[] = [];
  readonly problems: CellProblem[] = [];
  ageBand: string | undefined;
  private readonly origins: (readonly [pointer: string, column: string])[] = [];

  refuse(column: string, rule: string, detail: string): void {
    this.problems.push({ column, rule, detail });
  }

  /** Several columns may speak of one fact: lists are joined, not knowing yields, and between two answers nothing here decides. */
  fact(name: FactName, value: unknown, column: string): void {
    const so = this.facts[name] ?? 'unknown';
    if (Array.isArray(value)) this.addTo(name, value as FactValue[], column);
    else if (so === 'unknown') this.set(name, value, column);
    else if (value !== so && value !== 'unknown') this.refuse(column, 'contradiction', `contradicts what another column says of ${name}`);
  }

  set(name: FactName, value: unknown, column: string): void {
    this.facts[name] = value;
    this.from(`/facts/${name}`, column);
  }

  /** Adds to a set that several columns fill. */
  addTo(name: FactName, values: readonly FactValue[], column: string): void {
    const so = this.facts[name];
    this.set(name, [...new Set([...(Array.isArray(so) ? (so as FactValue[]) : []), ...values])], column);
  }

  get places(): readonly Place[] {
    return (this.facts['traffickingPlaces'] ?? []) as Place[];
  }

  addPlace(place: Place, column: string): void {
    this.facts['traffickingPlaces'] = [...this.places, place];
    this.from('/facts/traffickingPlaces', column);
  }

  hint(fact: Hint['fact'], says: string, column: string): void {
    this.hints.push({ fact, says, column });
  }

  from(pointer: string, column: string): void {
    this.origins.push([pointer, column]);
  }

  /** A checkbox: true, false, or undefined with a problem. */
  flag(cell: string, column: string): boolean | undefined {
    const key = cellKey(cell);
    if (YES.has(key)) return true;
    if (NO.has(key) && !isDoubted(cell)) return false;
    this.refuse(column, 'flag', 'must be yes, no, true, false, 1, 0 or empty');
    return undefined;
  }

  code(cell: string, table: CodeTable, column: string): string | undefined {
    const code = isDoubted(cell) ? undefined : table.get(cellKey(cell));
    if (code === undefined) this.refuse(column, 'unknown-value', 'is no value that this column knows');
    return code;
  }

  codes(cell: string, table: CodeTable, column: string): string[] {
    const codes = codesIn(cell, table);
    if (codes === undefined) this.refuse(column, 'unknown-value', 'holds a value that this column does not know');
    return codes ?? [];
  }

  /** A day as `YYYY-MM-DD`; other orders of day and month are guesses and are refused. */
  day(cell: string, column: string): string | undefined {
    const match = DAY.exec(cell);
    if (match !== null) return `${match[1] ?? ''}-${match[2] ?? ''}-${match[3] ?? ''}`;
    this.refuse(column, 'date', 'must be a day as YYYY-MM-DD');
    return undefined;
  }

  columnOf(problem: FieldProblem): string {
    const matching = this.origins.filter(([pointer]) => problem.pointer === pointer || problem.pointer.startsWith(`${pointer}/`));
    const [, column] = matching.sort(([a], [b]) => b.length - a.length)[0] ?? ['', problem.pointer.slice(1)];
    return column;
  }

  /** The body that a request would have; empty parts are left out. */
  body(): Record<string, unknown> {
    const filled = (part: object): boolean => Object.keys(part).length > 0;
    const lines = ['street', 'postalCode', 'city', 'state', 'country'].flatMap((part) => this.address[part] ?? []);
    const contact = { ...this.contact, ...(lines.length > 0 ? { address: lines.join(', ') } : {}) };
    const identity = {
      ...this.identity,
      ...(filled(this.name) ? { names: [this.name] } : {}),
      ...(filled(contact) ? { contact } : {}),
    };
    const principal = {
      role: 'principal',
      ...(this.ageBand === undefined ? {} : { ageBand: this.ageBand }),
      ...(filled(identity) ? { identity } : {}),
    };
    return {
      facts: this.facts,
      persons: [principal],
      ...(filled(this.window) ? { travelWindow: this.window } : {}),
      ...(this.references.length > 0 ? { externalReferences: this.references } : {}),
    };
  }
}

/** What to do with a filled cell of a column. */
export type ReadCell = (row: RowDraft, cell: string, column: string) => void;

/** A column that is understood. `label`: what its publisher writes above it in words. */
export interface Column {
  readonly name: string;
  readonly label?: string;
  readonly aliases?: readonly string[];
  readonly read: ReadCell;
}
