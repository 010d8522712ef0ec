import { parseWhole } from '@safeguard/uploads';
import type { ZipEntry } from '@safeguard/uploads';
import { Numbering } from './docx-numbering.js';
import type { List, ListLevel } from './docx-numbering.js';
import { plainText } from './passage.js';

/** What a style or a paragraph says about its place in the outline and in a list. */
export interface ParagraphFormat {
  name?: string;
  style?: string;
  outlineLevel?: number;
  listId?: string;
  listLevel?: number;
}

const MAX_LIST_LEVEL = 8;
const levelOf = (value: string | undefined): number => Math.min(Number(value) || 0, MAX_LIST_LEVEL);

/** Applies a tag of a style's or paragraph's properties. */
export function applyProperty(format: ParagraphFormat, tag: string, value = ''): void {
  if (tag === 'pStyle' || tag === 'basedOn') format.style = value;
  else if (tag === 'name') format.name = value;
  else if (tag === 'outlineLvl') format.outlineLevel = Number(value);
  else if (tag === 'numId') format.listId = value;
  else if (tag === 'ilvl') format.listLevel = levelOf(value);
}

export async function readStyles(part: ZipEntry | undefined): Promise<Map<string, ParagraphFormat>> {
  const styles = new Map<string, ParagraphFormat>();
  let style: ParagraphFormat = {};
  if (part !== undefined)
    await parseWhole(part, {
      open(tag, attribute) {
        if (tag === 'style') styles.set(attribute('w:styleId') ?? '', (style = {}));
        else applyProperty(style, tag, attribute('w:val'));
      },
    });
  return styles;
}

export async function readNumbering(part: ZipEntry | undefined): Promise<Numbering> {
  const numbering = new Numbering();
  let levels: ListLevel[] = [];
  let level: ListLevel = { start: 1, format: 'decimal', pattern: '' };
  let list: List = { definition: '', restarts: new Map() };
  let overridden = 0;
  if (part !== undefined)
    await parseWhole(part, {
      open(tag, attribute) {
        const value = attribute('w:val') ?? '';
        if (tag === 'abstractNum') numbering.definitions.set(attribute('w:abstractNumId') ?? '', (levels = []));
        else if (tag === 'lvl') levels[levelOf(attribute('w:ilvl'))] = level = { start: 1, format: 'decimal', pattern: '' };
        else if (tag === 'start') level.start = Number(value);
        else if (tag === 'numFmt') level.format = value;
        else if (tag === 'lvlText') level.pattern = value;
        else if (tag === 'num') numbering.lists.set(attribute('w:numId') ?? '', (list = { definition: '', restarts: new Map() }));
        else if (tag === 'abstractNumId') list.definition = value;
        else if (tag === 'lvlOverride') [overridden, levels] = [levelOf(attribute('w:ilvl')), []];
        else if (tag === 'startOverride') list.restarts.set(overridden, Number(value));
      },
    });
  return numbering;
}

/** Returns the texts of the footnotes or endnotes, by id. */
export async function readNotes(part: ZipEntry | undefined): Promise<Map<string, string>> {
  const notes = new Map<string, string>();
  let [id, text, isText] = ['', '', false];
  if (part !== undefined)
    await parseWhole(part, {
      open(tag, attribute) {
        isText = tag === 't';
        if (tag === 'footnote' || tag === 'endnote') [id, text] = [attribute('w:id') ?? '', ''];
        else if (tag === 'p') text += ' ';
      },
      text(read) {
        if (isText) text += read();
      },
      close(tag) {
        isText = false;
        if (tag === 'footnote' || tag === 'endnote') notes.set(id, plainText(text));
      },
    });
  return notes;
}
