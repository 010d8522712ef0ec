import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

const SECRET = /^[A-Za-z0-9_-]{43}$/;

/** What a browser holds: 256 random bits that mean nothing. */
export const newSecret = (): string => randomBytes(32).toString('base64url');

/** What we keep of it. */
export const hashOf = (secret: string): Buffer => createHash('sha256').update(secret).digest();

/** Comes from the session's secret, so no other session's token is right, and whoever reads the database cannot make one. */
export const csrfTokenOf = (secret: string): string => createHmac('sha256', secret).update('csrf').digest('base64url');

export function isSame(one: string, other: string): boolean {
  return timingSafeEqual(hashOf(one), hashOf(other));
}

export interface CookieJar {
  readonly session: string;
  readonly signIn: string;
  /** Id of the issuer of the last sign-in: of a session that is over nothing else is left. */
  readonly issuer: string;
  readonly attributes: string;
}

/** Over https a cookie is Secure and bound to exactly this host (`__Host-`); plain http is for loopback. */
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

/** None when it is not there, or two of them claim the name. */
export function cookieIn(header: string | undefined, name: string): string | undefined {
  const values = (header ?? '').split(';').flatMap((pair) => {
    const [key = '', ...value] = pair.trim().split('=');
    return key === name ? [value.join('=')] : [];
  });
  return values.length === 1 ? values[0] : undefined;
}

/** The secret in a cookie; none when it is not one of ours. */
export function secretIn(header: string | undefined, name: string): string | undefined {
  const value = cookieIn(header, name);
  return value !== undefined && SECRET.test(value) ? value : undefined;
}
