import { isStandardUuid } from '@safeguard/contracts';
import { checkLimit } from './import-limits.js';

/** A rule violation in a document, located by a JSON pointer. */
export interface DocumentProblem {
  readonly pointer: string;
  readonly rule: string;
  readonly detail: string;
}

/** The maximum number of items in any list of a directory entry. */
const MAX_ITEMS = 3_000;
/** A text that is this many times too long is refused without being normalised, which would take far more memory than the text. */
const MAX_PADDING_FACTOR = 10;

/** Reads one record of the document, field by field. A field that breaks a rule is reported and treated as absent. */
export class Fields {
  private readonly members: Readonly<Record<string, unknown>>;

  constructor(
    value: unknown,
    readonly pointer: string,
    private readonly problems: DocumentProblem[],
  ) {
    const isRecord = typeof value === 'object' && value !== null && !Array.isArray(value);
    this.members = isRecord ? (value as Record<string, unknown>) : {};
    if (!isRecord) this.refuse('', 'object', 'must be an object');
  }

  refuse(name: string, rule: string, detail: string): void {
    this.problems.push({ pointer: name === '' ? this.pointer : `${this.pointer}/${name}`, rule, detail });
    checkLimit('entries that break a rule or are left out', this.problems.length);
  }

  id(): string {
    const id = typeof this.members['id'] === 'string' ? this.members['id'].trim() : undefined;
    if (isStandardUuid(id)) return id.toLowerCase();
    this.refuse('id', 'uuid', 'must be a UUID with a version and variant of RFC 9562');
    return '';
  }

  /** Returns a single-line text, or '' if there is none. */
  text(name: string, max: number): string {
    const given = this.members[name];
    if (given === undefined || given === null) return '';
    const value = typeof given === 'number' ? String(given) : given;
    const text = typeof value === 'string' && value.length <= max * MAX_PADDING_FACTOR ? value.replace(/\s+/g, ' ').trim() : null;
    if (text !== null && text.length <= max && !/\p{Cc}/u.test(text)) return text.normalize('NFC');
    this.refuse(name, 'text', `must be a text of at most ${String(max)} characters`);
    return '';
  }

  record(name: string): Fields | null {
    const value = this.members[name];
    return value === undefined || value === null ? null : new Fields(value, `${this.pointer}/${name}`, this.problems);
  }

  list(name: string, max = MAX_ITEMS): Fields[] {
    const value = this.members[name];
    if (value === undefined || value === null) return [];
    if (!Array.isArray(value) || value.length > max) {
      this.refuse(name, 'list', `must be a list of at most ${String(max)}`);
      return [];
    }
    return value.map((item, index) => new Fields(item, `${this.pointer}/${name}/${String(index)}`, this.problems));
  }
}
