import { PARAGRAPH_NUMBER, plainText } from './passage.js';

/** A run of text in one font. Coordinates are in points, and `y` grows upwards. */
export interface Run {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly size: number;
  readonly font: string;
}

export interface Line {
  readonly text: string;
  readonly page: number;
  readonly x: number;
  readonly right: number;
  readonly y: number;
  /** The distance from the page's upper or lower edge, whichever is nearer, as a share of its height. */
  readonly margin: number;
  readonly size: number;
  /** Null if the line mixes fonts. */
  readonly font: string | null;
  /** The raised numbers, which refer to footnotes. They are not part of the text. */
  readonly marks: readonly string[];
}

export const BULLET = /^[•●○◦▪■‣–-] /;
export const CELL_SEPARATOR = ' | ';
/** A gap of this many font sizes separates table cells. */
const CELL_GAP = 1.5;

/** Returns the value with the greatest total weight. */
export function commonest<T, V>(items: Iterable<T>, valueOf: (item: T) => V, weightOf: (item: T) => number): V | undefined {
  const totals = new Map<V, number>();
  for (const item of items) totals.set(valueOf(item), (totals.get(valueOf(item)) ?? 0) + weightOf(item));
  return [...totals].sort((a, b) => b[1] - a[1])[0]?.[0];
}

function separator(text: string, gap: number): string {
  const isLabel = /^(\d{1,4}\.?|\S|\(?[a-z]{1,3}[.)])$/i.test(text) || PARAGRAPH_NUMBER.exec(`${text} A`)?.[0].length === text.length + 1;
  return gap > CELL_GAP && !isLabel ? CELL_SEPARATOR : gap > 0.12 ? ' ' : '';
}

function lineOf(runs: readonly Run[], page: number, [bottom, top]: readonly [number, number]): Line {
  const size =
    commonest(
      runs,
      (run) => run.size,
      ({ text }) => text.length,
    ) ?? 0;
  const y = runs.find((run) => run.size === size)?.y ?? 0;
  const marks: string[] = [];
  const fonts = new Set<string>();
  let [text, right] = ['', -Infinity];
  for (const run of runs) {
    const isRaised = run.size < size * 0.85 && run.y > y + size * 0.15 && /^[\d, ]+$/.test(run.text);
    if (isRaised && text !== '') {
      marks.push(...(run.text.match(/\d+/g) ?? []));
      if (run.text.endsWith(' ')) text += ' ';
    } else {
      // Word draws bullets with private characters of a symbol font.
      text += text === '' ? run.text.replace(/^\p{Co}(?= |$)/u, '•') : separator(text.trim(), (run.x - right) / size) + run.text;
      if (isRaised) text += ' ';
      if (/\p{L}/u.test(run.text)) fonts.add(run.font);
    }
    right = Math.max(right, run.x + run.width);
  }
  const [font = null] = fonts.size === 1 ? fonts : [];
  // Kerning can hide the space between two sentences.
  text = plainText(text).replace(/(?<=\p{Ll}{2}[.,])(?=\p{Lu}\p{Ll})/gu, ' ');
  const x = Math.min(...runs.map((run) => run.x));
  return { text, page, x, right, y, margin: Math.min(y - bottom, top - y) / (top - bottom), size, font, marks };
}

/** Joins a page's runs into lines, in the order in which the file holds them. Publishers' programs write them in reading order. */
export function linesOf(runs: readonly Run[], page: number, edges: readonly [bottom: number, top: number]): Line[] {
  const lines: Run[][] = [];
  for (const [index, each] of runs.entries()) {
    if (each.text.trim() === '') continue;
    // A space is kept without its width, which may span the gap between two cells.
    const run = runs[index + 1]?.text === ' ' ? { ...each, text: `${each.text} ` } : each;
    const last = lines.at(-1)?.at(-1);
    if (last !== undefined && Math.abs(run.y - last.y) < Math.max(run.size, last.size) * 0.55) lines.at(-1)?.push(run);
    else lines.push([run]);
  }
  return lines.map((line) => lineOf(line, page, edges)).filter(({ text }) => text !== '');
}
