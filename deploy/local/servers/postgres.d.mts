import type { ChildProcess } from 'node:child_process';

export interface PostgresServer {
  readonly process: ChildProcess;
  readonly port: number;
  readonly dataDir: string;
  /** As superuser, database `postgres`. */
  readonly url: string;
  readonly ended: Promise<void>;
  /** Fast shutdown with a checkpoint. */
  stop(): Promise<void>;
  /** SIGKILL of the postmaster, as in a crash. */
  kill(): Promise<void>;
}

export function startPostgres(options: {
  dataDir: string;
  port?: number;
  password: string;
  durable?: boolean;
  settings?: Record<string, string>;
  /** Fail instead of taking another port: for a restart under the address others know. */
  samePort?: boolean;
  /** Another installation of PostgreSQL than Debian's. */
  programs?: { bin: string };
  /** Told when the programs are fetched first. */
  onProgress?: (doing: string) => void;
}): Promise<PostgresServer>;
export function endLeftoverPostgres(dataDir: string): Promise<void>;
export function dataFolder(wanted: string): string;
export function newPassword(): string;
