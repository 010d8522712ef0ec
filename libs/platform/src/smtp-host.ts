const LOOPBACK = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/i;

/**
 * Returns nodemailer options that require TLS except on loopback. An attacker on the path could otherwise strip STARTTLS and read the
 * password and access links. `?requireTLS=false` in the URL overrides this.
 */
export function smtpHost(url: string): { readonly url: string; readonly requireTLS: boolean } {
  const parsed = URL.parse(url);
  const isExempt = parsed !== null && (LOOPBACK.test(parsed.hostname) || parsed.searchParams.get('requireTLS') === 'false');
  return { url, requireTLS: !isExempt };
}
