import { decodeText } from '@safeguard/uploads';
import { refused } from '../import-format.js';
import type { ParsedEdition } from '../import-format.js';
import { asRefusedImport } from './csv-grid.loader.js';
import type { ReadingContext } from './reading-context.js';
import type { SourceDescription } from './source-description.js';
import { readTierList } from './tier-list.js';

/** The size limit for a tier list. The publisher's whole list has about 3 000 characters. */
const MAX_CHARACTERS = 30_000;

export async function loadTierList(
  source: SourceDescription,
  bytes: AsyncIterable<Uint8Array>,
  context: ReadingContext,
): Promise<ParsedEdition> {
  let text = '';
  try {
    for await (const part of decodeText(bytes, { encoding: context.given.encoding })) {
      text += part;
      if (text.length > MAX_CHARACTERS)
        throw refused('file', 'size', `a list has at most ${String(MAX_CHARACTERS)} characters: paste only the tiers and their countries`);
    }
  } catch (error) {
    throw asRefusedImport(error);
  }
  return readTierList(source, text, context);
}
