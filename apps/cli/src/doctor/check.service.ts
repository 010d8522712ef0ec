import type { Installation } from '../installation.js';
import type { Servers } from '../servers.js';
import type { Finding } from './finding.js';

/** The input of every check. */
export interface CheckContext extends Installation {
  readonly servers: Pick<Servers, 'running' | 'databaseUrl' | 'roleUrl' | 'amqpUrl'>;
  readonly now: Date;
  /** An access token whose claims are to be checked. */
  readonly token?: string | undefined;
}

export type Check = (subject: CheckContext) => Promise<readonly Finding[]> | readonly Finding[];
