import type { Block } from './passage.js';

const CONTENTS =
  /^(table of )?contents$|^(sommaire|table des matières|[ií]ndice|inhalt(sverzeichnis)?|cuprins|içindekiler|содержание|зміст)$/i;
const BACK_MATTER = /^(bibliograph(y|ie)|references|endnotes|terms of reference( \(tor\))?|version control( and \w+)?)$/i;
const DOT_LEADER = /(\. ?){5} ?(\| )?\d{1,4}( |$)|…{2} ?\d{1,4}( |$)/;
/** The UK's notes mark where they removed text, and repeat a link to their contents. */
const NOTICE =
  /^(official [–-] sensitive|the information (on this page|in this section) has been removed|back to contents$|section updated:)/i;
const LONGEST_CONTENTS_LINE = 150;

/** Removes tables of contents, notices and back matter, which would match many questions and answer none. */
export function reportBody(blocks: readonly Block[]): Block[] {
  let isInContents = false;
  let backMatterLevel = Infinity;
  return blocks.filter((block, index) => {
    const { text } = block;
    if (DOT_LEADER.test(text) || NOTICE.test(text)) return false;
    if (block.kind === 'heading') {
      isInContents = CONTENTS.test(text);
      if (block.level <= backMatterLevel) backMatterLevel = BACK_MATTER.test(text) && index > blocks.length / 3 ? block.level : Infinity;
    } else isInContents &&= /\d$/.test(text) || (text.length < LONGEST_CONTENTS_LINE && !/[.:]$/.test(text));
    return !isInContents && backMatterLevel === Infinity;
  });
}
