import { fillPlaceholders } from '@safeguard/pages';
import { CATALOGUES } from './catalogues.js';
import { headline, remark } from './notice-lines.js';
import type { ReaderLocale } from './notice-lines.js';
import type { Content } from './notice.js';

/** Telephone networks store messages, so a text has only the code and a prompt to sign in, and no case details. */
export function smsText(content: Content, reading: ReaderLocale, application: string): string {
  const { signIn, digest, test } = CATALOGUES[reading.language];
  if (content.kind === 'test') return test;
  if (content.kind === 'away-soon' || content.kind === 'away' || content.kind === 'removed')
    return `${remark(content, reading) ?? ''} ${application}`;
  const what = content.kind === 'digest' ? fillPlaceholders(digest, { count: content.total }) : headline(content, reading);
  return `${what}. ${signIn}: ${application}/alerts`;
}
