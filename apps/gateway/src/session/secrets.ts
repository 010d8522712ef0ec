import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

const SECRET = /^[A-Za-z0-9_-]{43}$/;

/** Creates the secret that a browser holds, which is 256 random bits. */
export const newSecret = (): string => randomBytes(32).toString('base64url');

/** Hashes a secret. Only the hash is stored. */
export const hashOf = (secret: string): Buffer => createHash('sha256').update(secret).digest();

/** Derives the CSRF token from the session's secret, so that it is valid for no other session and cannot be computed from the database. */
export const csrfTokenOf = (secret: string): string => createHmac('sha256', secret).update('csrf').digest('base64url');

export function isSame(one: string, other: string): boolean {
  return timingSafeEqual(hashOf(one), hashOf(other));
}

export interface CookieJar {
  readonly session: string;
  readonly signIn: string;
  /** The cookie that holds the id of the issuer used for the last sign-in. It is the only thing kept after a session ends. */
  readonly issuer: string;
  readonly attributes: string;
}

/** Over https, cookies are Secure and bound to exactly this host (`__Host-`). Plain http is meant for loopback. */
export function cookieNames(publicUrl: string): CookieJar {
  const isSecure = new URL(publicUrl).protocol === 'https:';
  const prefix = isSecure ? '__Host-' : '';
  return {
    session: `${prefix}safeguard-session`,
    signIn: `${prefix}safeguard-sign-in`,
    issuer: `${prefix}safeguard-issuer`,
    attributes: `Path=/; HttpOnly${isSecure ? '; Secure' : ''}`,
  };
}

/** Returns a cookie's value, or undefined if it is absent or occurs twice. */
export function cookieIn(header: string | undefined, name: string): string | undefined {
  const values = (header ?? '').split(';').flatMap((pair) => {
    const [key = '', ...value] = pair.trim().split('=');
    return key === name ? [value.join('=')] : [];
  });
  return values.length === 1 ? values[0] : undefined;
}

/** Returns the secret in a cookie, or undefined if it does not have our format. */
export function secretIn(header: string | undefined, name: string): string | undefined {
  const value = cookieIn(header, name);
  return value !== undefined && SECRET.test(value) ? value : undefined;
}
