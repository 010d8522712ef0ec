export interface ListLevel {
  start: number;
  /** Word's `numFmt`, such as `decimal` or `bullet`. */
  format: string;
  /** Word's `lvlText`, such as `%1.%2`. */
  pattern: string;
}

export interface List {
  /** Lists with the same definition share their counters. */
  definition: string;
  /** The levels that start again when the list is first used. */
  readonly restarts: Map<number, number>;
}

/** Counts a document's automatic paragraph numbers, which Word does not store in the text. */
export class Numbering {
  readonly definitions = new Map<string, ListLevel[]>();
  readonly lists = new Map<string, List>();
  private readonly counters = new Map<string, (number | undefined)[]>();

  /** Returns the next decimal number of a list's level, an empty text for a bullet or letter, or undefined if there is no such list. */
  next(listId: string, level: number): string | undefined {
    const list = this.lists.get(listId);
    const levels = this.definitions.get(list?.definition ?? '');
    const own = levels?.[level];
    if (list === undefined || levels === undefined || own === undefined || own.format === 'none') return undefined;
    const before = this.counters.get(list.definition) ?? [];
    const counters = Array.from({ length: level }, (_, outer) => before[outer] ?? levels[outer]?.start);
    counters.push(list.restarts.get(level) ?? (before[level] ?? own.start - 1) + 1);
    list.restarts.delete(level);
    this.counters.set(list.definition, counters);
    return own.format === 'decimal' ? own.pattern.replace(/%([1-9])/g, (_, place: string) => String(counters[Number(place) - 1] ?? 1)) : '';
  }
}
