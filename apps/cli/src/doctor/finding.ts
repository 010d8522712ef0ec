import type { Installation } from '../installation.js';
import type { Servers } from '../servers.js';

export type Finding =
  | { readonly status: 'ok' | 'skipped'; readonly text: string }
  | { readonly status: 'failed'; readonly text: string; readonly fix: string };

export const ok = (text: string): Finding => ({ status: 'ok', text });
export const skipped = (text: string): Finding => ({ status: 'skipped', text });
export const failed = (text: string, fix: string): Finding => ({ status: 'failed', text, fix });

/** The failures, or one line that says that there are none. */
export const orOk = (failures: readonly Finding[], text: string): readonly Finding[] => (failures.length > 0 ? failures : [ok(text)]);

/** What a check looks at. */
export interface Subject extends Installation {
  readonly servers: Pick<Servers, 'running' | 'databaseUrl' | 'roleUrl' | 'amqpUrl'>;
  readonly now: Date;
  /** An access token whose claims are to be checked. */
  readonly token?: string | undefined;
}

export type Check = (subject: Subject) => Promise<readonly Finding[]> | readonly Finding[];
