/**
 * The headers for every response. Pages load resources only from this origin, run no inline script, are never framed, and submit forms
 * here. `returnTo` lists the gateway's origins, because browsers also check a form's redirects against `form-action`.
 */
export function securityHeaders(returnTo: readonly string[], isSecure: boolean): Readonly<Record<string, string>> {
  const forms = ["'self'", ...new Set(returnTo)].join(' ');
  return {
    'content-security-policy': `default-src 'none'; script-src 'self'; style-src 'self'; form-action ${forms}; frame-ancestors 'none'; base-uri 'none'`,
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
    'permissions-policy': 'camera=(), geolocation=(), microphone=(), publickey-credentials-create=(self), publickey-credentials-get=(self)',
    // With `no-referrer`, browsers would submit forms without stating their origin.
    'referrer-policy': 'same-origin',
    'x-content-type-options': 'nosniff',
    'x-frame-options': 'DENY',
    ...(isSecure ? { 'strict-transport-security': 'max-age=63072000; includeSubDomains' } : {}),
  };
}
