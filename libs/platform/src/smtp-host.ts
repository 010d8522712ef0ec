const LOOPBACK = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/i;

/**
 * Options for nodemailer. Whoever sits on the way can strike STARTTLS from what a host offers, and would read its password and links that
 * open something. What the URL says outweighs this: `?requireTLS=false`.
 */
export function smtpHost(url: string): { readonly url: string; readonly requireTLS: boolean } {
  return { url, requireTLS: !(URL.canParse(url) && LOOPBACK.test(new URL(url).hostname)) };
}
