import { readFileSync } from 'node:fs';
import { Html } from './html.js';

/** The style of every framed page: light and dark, both text directions, and widths from 320 pixels. */
export const PAGE_STYLE = readFileSync(new URL('./page.css', import.meta.url), 'utf8');
/** The inline style for pages that load nothing. Their content security policy names it. */
export const INLINE_STYLE = new Html(`<style>${PAGE_STYLE}</style>`);
