/**
 * Allows scripts and requests only for this origin, so user-entered text can never run in another user's browser. Styles must come from
 * this origin or carry this page's nonce, because the component library writes a few style elements.
 */
export const consolePolicy = (nonce: string): string =>
  [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self'",
    "font-src 'self'",
    "connect-src 'self'",
    "manifest-src 'self'",
    "worker-src 'self'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');

/**
 * The policy for the console's files. The service worker, which caches them for offline use, fetches under the policy that it was served
 * with.
 */
export const FILES_POLICY = "default-src 'none'; connect-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";
