import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import type { FreshSystem } from '../fresh-system.mjs';
import { PATIENCE_MS } from './steps.js';

const mailsIn = (folder: string): string[] => readdirSync(folder).filter((name) => name.endsWith('.html'));

/** Waits for a saved e-mail with a link whose path starts with `prefix`. With `send`, only e-mails saved after its start count. */
export async function mailedPath({ mailFolder }: FreshSystem, prefix: string, send?: () => Promise<unknown>): Promise<string> {
  const seen = new Set(send === undefined ? [] : mailsIn(mailFolder));
  await send?.();
  const find = (): string | undefined => {
    const mails = mailsIn(mailFolder).filter((name) => !seen.has(name));
    const text = mails.map((name) => readFileSync(join(mailFolder, name), 'utf8')).join();
    return RegExp(`${prefix}[\\w.-]+`).exec(text)?.[0];
  };
  return until(find, PATIENCE_MS, `an e-mail that links to ${prefix}`);
}
