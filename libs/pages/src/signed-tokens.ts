import { timingSafeEqual } from 'node:crypto';

/** Returns the text's signature under each accepted key. The first one signs new links. A signature contains no full stop. */
export type Signer = (text: string) => readonly string[];

/** Joins the parts and their signature with full stops. No part may contain a full stop. */
export function signToken(parts: readonly string[], signer: Signer): string {
  const text = parts.join('.');
  const [signature] = signer(text);
  if (signature === undefined) throw new Error('there is no key to sign links with');
  return `${text}.${signature}`;
}

/** Returns the parts of a token from `signToken`, or undefined for any other text. */
export function readToken(token: string, signer: Signer): string[] | undefined {
  const parts = token.split('.');
  // Compares as text, because base64url can encode the same bytes in several ways and only our encoding is valid.
  const given = Buffer.from(parts.pop() ?? '');
  const expected = signer(parts.join('.')).map((signature) => Buffer.from(signature));
  return expected.some((each) => each.length === given.length && timingSafeEqual(each, given)) ? parts : undefined;
}
