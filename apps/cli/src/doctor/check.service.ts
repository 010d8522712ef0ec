import type { Installation } from '../installation.js';
import type { Servers } from '../servers.js';
import type { Finding } from './finding.js';

/** What a check looks at. */
export interface Subject extends Installation {
  readonly servers: Pick<Servers, 'running' | 'databaseUrl' | 'roleUrl' | 'amqpUrl'>;
  readonly now: Date;
  /** An access token whose claims are to be checked. */
  readonly token?: string | undefined;
}

export type Check = (subject: Subject) => Promise<readonly Finding[]> | readonly Finding[];
