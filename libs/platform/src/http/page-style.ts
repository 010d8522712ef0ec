import { createHash } from 'node:crypto';

/** The header by which a service tells the gateway which inline style its page has. */
export const PAGE_STYLE_HEADER = 'x-page-style';
const SOURCE = /^sha256-[A-Za-z0-9+/]{43}=$/;

/** Returns the `style-src` hash of one style, so that only this style applies and no injected one. */
export const styleSource = (style: string): string => `sha256-${createHash('sha256').update(style).digest('base64')}`;

/** Returns the content security policy directive for the style that a page declares. */
export const styleDirective = (source: unknown): string =>
  typeof source === 'string' && SOURCE.test(source) ? `style-src '${source}'` : `style-src 'none'`;
