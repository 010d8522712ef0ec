const MAX_LENGTH = 500;

/**
 * Validates where a user goes after sign-in, which must be a path on this site. Returns null for anything else, including what browsers
 * read as another host (`//host`, `/\host`, or control characters that they drop).
 */
export function returnPath(value: unknown): string | null {
  if (value === undefined) return '/';
  if (typeof value !== 'string' || value.length > MAX_LENGTH || !/^\/(?![/\\])[\x21-\x5b\x5d-\x7e]*$/.test(value)) return null;
  const ours = new URL('http://gateway.invalid');
  try {
    const { origin, pathname, search, hash } = new URL(value, ours);
    // Resolving dot segments may leave two leading slashes.
    return origin === ours.origin && !pathname.startsWith('//') ? `${pathname}${search}${hash}` : null;
  } catch {
    return null;
  }
}
