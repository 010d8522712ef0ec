import { Readable } from 'node:stream';

/** The size of the largest form, which is a passkey's response with a certificate chain. */
export const FORM_BYTES = 65_536;

/** Reads a form's fields. A field that appears twice is ambiguous and is treated as empty. */
export async function readForm(body: unknown): Promise<(name: string) => string> {
  const chunks: Buffer[] = [];
  if (body instanceof Readable) for await (const chunk of body) chunks.push(chunk as Buffer);
  const fields = new URLSearchParams(Buffer.concat(chunks).toString());
  return (name) => {
    const values = fields.getAll(name);
    return values.length === 1 ? (values[0] ?? '') : '';
  };
}
