import { endsSentence, PARAGRAPH_NUMBER } from './passage.js';
import { BULLET, CELL_SEPARATOR } from './pdf-lines.js';
import type { Line } from './pdf-lines.js';

export interface PdfParagraph {
  readonly lines: Line[];
  text: string;
  right: number;
  /** Where in the text each further page begins. */
  readonly pageBreaks: { readonly at: number; readonly page: number }[];
}

/** Lines that are further apart than their usual distance by this factor belong to different paragraphs or rows. */
const PARAGRAPH_GAP = 1.18;
/** A jump upwards by more font sizes than this leads to the next column of the page, and a smaller one to a row's next cell. */
const COLUMN_JUMP = 20;

/** Returns the usual distance between lines for each font size: the smallest that is common. */
function lineDistances(lines: readonly Line[]): Map<number, number> {
  const gaps = new Map<number, number[]>();
  for (const [index, { size, y }] of lines.entries()) {
    const gap = (lines[index - 1]?.y ?? y) - y;
    if (lines[index - 1]?.size === size && gap > size * 0.8 && gap < size * 2.5)
      (gaps.get(size) ?? gaps.set(size, []).get(size))?.push(gap);
  }
  const usual = (size: number, all: number[]): number => (all.length < 5 ? size * 1.25 : (all.sort((a, b) => a - b)[all.length >> 3] ?? 0));
  return new Map([...gaps].map(([size, all]) => [size, usual(size, all)]));
}

/** Whether the line's first word would have fitted on the line before, which therefore ended on purpose. */
function wouldHaveFitted(last: Line, line: Line, right: number): boolean {
  const wordWidth = ((line.right - line.x) * (`${line.text} `.indexOf(' ') + 3)) / line.text.length;
  return last.right + wordWidth * 1.3 < Math.max(right, line.right);
}

function beginsNumbered(last: Line, line: Line, right: number): boolean {
  const isAfterEnd =
    endsSentence(last.text) || /[:;]$/.test(last.text) || wouldHaveFitted(last, line, right) || line.x < last.x - line.size;
  return PARAGRAPH_NUMBER.test(line.text) && (isAfterEnd || line.page !== last.page || last.font !== line.font);
}

/** Returns the text that joins a line to the paragraph before it, or null if the line begins a paragraph. */
function joinerOf({ right }: PdfParagraph, last: Line, line: Line, distance: number): string | null {
  if (Math.abs(line.size - last.size) > 0.6 || BULLET.test(line.text) || beginsNumbered(last, line, right)) return null;
  const drop = last.y - line.y;
  const isOtherFont = line.font !== null && last.font !== null && line.font !== last.font;
  if (line.page !== last.page || drop < -line.size * COLUMN_JUMP)
    return endsSentence(last.text) || isOtherFont || last.text.includes(CELL_SEPARATOR) ? null : ' ';
  if (drop <= 0) return line.x > last.x + line.size ? CELL_SEPARATOR : null;
  if (drop > distance * PARAGRAPH_GAP || (line.text.includes(CELL_SEPARATOR) && line.x <= last.x + line.size)) return null;
  return (endsSentence(last.text) || isOtherFont) && wouldHaveFitted(last, line, right) ? null : ' ';
}

/** Joins lines into paragraphs, headings and table rows. */
export function paragraphsOf(lines: readonly Line[]): PdfParagraph[] {
  const distances = lineDistances(lines);
  const words = new Set<string>();
  for (const { text } of lines) for (const word of text.toLowerCase().match(/\p{L}+/gu) ?? []) words.add(word);
  const paragraphs: PdfParagraph[] = [];
  for (const line of lines) {
    const paragraph = paragraphs.at(-1);
    const last = paragraph?.lines.at(-1);
    const joiner = paragraph && last ? joinerOf(paragraph, last, line, distances.get(line.size) ?? line.size * 1.25) : null;
    if (paragraph === undefined || last === undefined || joiner === null) {
      paragraphs.push({ lines: [line], text: line.text, right: line.right, pageBreaks: [] });
      continue;
    }
    if (line.page !== last.page) paragraph.pageBreaks.push({ at: paragraph.text.length, page: line.page });
    // A hyphen at the end of a line is dropped only if the report has the word without it elsewhere.
    const start = joiner === ' ' ? /(\p{L}{1,40})-$/u.exec(last.text.slice(-41))?.[1] : undefined;
    if (start === undefined) paragraph.text += joiner;
    else if (words.has((start + (/^\p{Ll}+/u.exec(line.text)?.[0] ?? '-')).toLowerCase())) paragraph.text = paragraph.text.slice(0, -1);
    paragraph.text += line.text;
    paragraph.right = Math.max(paragraph.right, line.right);
    paragraph.lines.push(line);
  }
  return paragraphs;
}
