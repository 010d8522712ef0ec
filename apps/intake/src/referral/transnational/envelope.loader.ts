import { Readable } from 'node:stream';
import { decodeText } from '@safeguard/uploads';

/** The size limit is far above what a package with a hundred claims needs. */
export const PACKAGE_FILE = { contentTypes: ['application/jose+json', 'application/octet-stream'], limitBytes: 256 * 1_024 };

/**
 * Reads an envelope, tolerating the byte order marks, line breaks and other encodings that mail programs and editors add. An envelope
 * itself contains no white space.
 */
export async function readEnvelope(body: unknown): Promise<unknown> {
  if (!(body instanceof Readable)) return body;
  const bytes = Buffer.concat((await body.toArray()) as Buffer[]);
  try {
    let text = '';
    for await (const piece of decodeText(Readable.from([bytes]))) text += piece;
    return JSON.parse(text.replaceAll(/\s/g, ''));
  } catch {
    return undefined;
  }
}
