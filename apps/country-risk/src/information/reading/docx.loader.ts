import { parseWhole, RefusedTable, zipEntries } from '@safeguard/uploads';
import type { XmlListener } from '@safeguard/uploads';
import type { Numbering } from './docx-numbering.js';
import { applyProperty, readNotes, readNumbering, readStyles } from './docx-parts.loader.js';
import type { ParagraphFormat } from './docx-parts.loader.js';
import { plainText } from './passage.js';
import type { Block } from './passage.js';
import { RefusedReport } from './refused-report.js';

/** Markup takes many times the space of the text. */
const MAX_UNPACKED_BYTES = 200 * 1_048_576;
/** Deleted or moved text, earlier formats, tab stops, and a drawing's copy for older programs. */
const SKIPPED = new Set(['del', 'moveFrom', 'pPrChange', 'tabs', 'Fallback']);
const SPECIAL_CHARACTERS = new Map(Object.entries({ tab: ' ', br: ' ', cr: ' ', noBreakHyphen: '-' }));
const BODY_OUTLINE_LEVEL = 9;
const MAX_STYLE_DEPTH = 10;

interface Paragraph {
  readonly format: ParagraphFormat;
  text: string;
  readonly footnotes: string[];
}

class DocumentListener implements XmlListener {
  readonly blocks: Block[] = [];
  /** Text boxes put paragraphs inside paragraphs. */
  private readonly paragraphs: Paragraph[] = [];
  private readonly rows: { cells: string[]; footnotes: string[] }[] = [];
  private readonly noteCounts = new Map<string, number>();
  private skipDepth = 0;
  private isText = false;

  constructor(
    private readonly styles: ReadonlyMap<string, ParagraphFormat>,
    private readonly numbering: Numbering,
    private readonly notes: ReadonlyMap<string, ReadonlyMap<string, string>>,
  ) {}

  open(tag: string, attribute: (name: string) => string | undefined): void {
    if (this.skipDepth > 0 || SKIPPED.has(tag)) {
      this.skipDepth += 1;
      return;
    }
    this.isText = tag === 't';
    const paragraph = this.paragraphs.at(-1);
    if (tag === 'p') this.paragraphs.push({ format: {}, text: '', footnotes: [] });
    else if (tag === 'tr') this.rows.push({ cells: [], footnotes: [] });
    else if (tag === 'tc') this.rows.at(-1)?.cells.push('');
    else if (paragraph === undefined) return;
    else if (this.notes.has(tag)) paragraph.footnotes.push(this.note(tag, attribute('w:id') ?? ''));
    else if (SPECIAL_CHARACTERS.has(tag)) paragraph.text += SPECIAL_CHARACTERS.get(tag) ?? '';
    else applyProperty(paragraph.format, tag, attribute('w:val'));
  }

  text(read: () => string): void {
    const paragraph = this.paragraphs.at(-1);
    if (this.isText && paragraph !== undefined) paragraph.text += read();
  }

  close(tag: string): void {
    this.isText = false;
    if (this.skipDepth > 0) this.skipDepth -= 1;
    else if (tag === 'p') this.endParagraph();
    else if (tag === 'tr') {
      const { cells = [], footnotes = [] } = this.rows.pop() ?? {};
      const text = plainText(cells.filter((cell) => cell !== '').join(' | '));
      if (text !== '') this.blocks.push({ kind: 'row', text, footnotes });
    }
  }

  /** Word numbers notes in the order of their references. */
  private note(reference: string, id: string): string {
    const number = (this.noteCounts.get(reference) ?? 0) + 1;
    this.noteCounts.set(reference, number);
    return `${String(number)}. ${this.notes.get(reference)?.get(id) ?? ''}`;
  }

  private inherited(own: ParagraphFormat, depth = 0): ParagraphFormat {
    const style = depth < MAX_STYLE_DEPTH ? this.styles.get(own.style ?? '') : undefined;
    return style === undefined ? own : { ...this.inherited(style, depth + 1), ...own };
  }

  private endParagraph(): void {
    const paragraph = this.paragraphs.pop();
    if (paragraph === undefined) return;
    const { style = '', name = style, outlineLevel, listId = '', listLevel = 0 } = this.inherited(paragraph.format);
    const number = this.numbering.next(listId, listLevel);
    if (plainText(paragraph.text) === '' || /^(toc|table of figures)/i.test(name)) return;
    const [text, { footnotes }] = [plainText(`${number ?? ''} ${paragraph.text}`), paragraph];
    const level = outlineLevel ?? Number(/^heading ?([1-9])$/i.exec(name)?.[1] ?? BODY_OUTLINE_LEVEL + 1) - 1;
    const row = this.rows.at(-1);
    if (row !== undefined) {
      row.cells.push(`${row.cells.pop() ?? ''} ${text}`);
      row.footnotes.push(...footnotes);
    } else if (level < BODY_OUTLINE_LEVEL) this.blocks.push({ kind: 'heading', level, text });
    else this.blocks.push({ kind: number === '' ? 'item' : 'paragraph', text, footnotes });
  }
}

/** Reads a Word document with its automatic numbers and footnotes. Headers and footers are separate parts, which stay unread. */
export async function readDocx(bytes: Buffer): Promise<Block[]> {
  const entries = await zipEntries(bytes, (detail) => new RefusedReport(detail.includes('password') ? 'encrypted' : 'damaged'));
  const part = (name: string) => entries.find((entry) => new RegExp(`^word/${name}\\d*\\.xml$`).test(entry.name));
  const document = part('document');
  if (document === undefined) throw new RefusedReport('unsupported');
  if (entries.some(({ name, size }) => name.endsWith('.xml') && size > MAX_UNPACKED_BYTES)) throw new RefusedReport('too-much-text');
  try {
    const notes = new Map([
      ['footnoteReference', await readNotes(part('footnotes'))],
      ['endnoteReference', await readNotes(part('endnotes'))],
    ]);
    const listener = new DocumentListener(await readStyles(part('styles')), await readNumbering(part('numbering')), notes);
    await parseWhole(document, listener);
    return listener.blocks;
  } catch (error) {
    if (error instanceof RefusedTable) throw new RefusedReport(error.rule === 'xlsx-size' ? 'too-much-text' : 'damaged');
    throw error;
  }
}
