import { CATALOGUES, counted } from './catalogues.js';
import { headline, remark } from './notice-lines.js';
import type { Reading } from './notice-lines.js';
import type { Content } from './notice.js';

/** Telephone networks keep what passes through them: the code and that there is something to read, nothing of any case. */
export function smsText(content: Content, reading: Reading, application: string): string {
  const { signIn, digest, test } = CATALOGUES[reading.language];
  if (content.kind === 'test') return test;
  if (content.kind === 'away-soon' || content.kind === 'away' || content.kind === 'removed')
    return `${remark(content, reading) ?? ''} ${application}`;
  const what = content.kind === 'digest' ? counted(digest, content.total) : headline(content, reading);
  return `${what}. ${signIn}: ${application}/alerts`;
}
