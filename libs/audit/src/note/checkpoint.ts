import type { TreeHead } from '../merkle/proof.js';

/** A log's name, size and root (C2SP tlog-checkpoint), which form the text of a note. */
export interface Checkpoint extends TreeHead {
  readonly origin: string;
}

/** Returns a checkpoint's text. It has no extension lines, because monitors could not check them. */
export const checkpointText = ({ origin, size, root }: Checkpoint): string => `${origin}\n${String(size)}\n${root.toString('base64')}\n`;

/** Returns undefined if the text is not a checkpoint. */
export function parseCheckpoint(text: string): Checkpoint | undefined {
  const [, origin, size, encoded] = /^([^\n]+)\n(0|[1-9]\d{0,15})\n([A-Za-z0-9+/]{43}=)\n(?:[^\n]+\n)*$/.exec(text) ?? [];
  if (origin === undefined || size === undefined || encoded === undefined) return undefined;
  const root = Buffer.from(encoded, 'base64');
  return root.toString('base64') === encoded && Number.isSafeInteger(Number(size)) ? { origin, size: Number(size), root } : undefined;
}
