import { createHash, randomBytes, randomInt } from 'node:crypto';

/** Returns 256 random bits for a link or a page to hold. */
export const newSecret = (): string => randomBytes(32).toString('base64url');

/** Returns the digest that is stored instead of a secret. Long random secrets cannot be guessed, so they need no slow hash. */
export const digestOf = (secret: string): Buffer => createHash('sha256').update(secret).digest();

/** Crockford's alphabet, in which no letter can be mistaken for a digit when read aloud or copied by hand. */
const LETTERS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

const ONLY_LETTERS = new RegExp(`^[${LETTERS}]+$`);

/** The lengths of keys that people write down, in groups of four characters with 5 random bits each. */
export const WRITTEN_KEY_GROUPS = {
  /** 80 bits. It is typed at every sign-in, together with a code that is valid for 30 seconds. */
  signIn: 4,
  /** 120 bits. From 112 bits on, brute force is infeasible however fast the stored digest is (NIST SP 800-63B, 3.1.2.2). */
  recovery: 6,
} as const;
type Groups = (typeof WRITTEN_KEY_GROUPS)[keyof typeof WRITTEN_KEY_GROUPS];

/** Returns a key in the form `7K2M-9QXA-…`. */
export function newWrittenKey(groups: Groups): string {
  const group = (): string => Array.from({ length: 4 }, () => LETTERS.charAt(randomInt(LETTERS.length))).join('');
  return Array.from({ length: groups }, group).join('-');
}

/** Normalises a typed key to its original form. Returns null if it cannot be a valid key. */
export function readWrittenKey(typed: string, groups: Groups): string | null {
  const letters = typed.toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1');
  if (letters.length !== 4 * groups || !ONLY_LETTERS.test(letters)) return null;
  return letters.replace(/(.{4})(?=.)/g, '$1-');
}
