export interface LockHolder {
  readonly pid: number;
  /** The gateway. Absent until the services are ready, and while another command holds the lock. */
  readonly address?: string;
  /** By service name, and `mail`, `postgres` and `amqp`. */
  readonly ports?: Readonly<Record<string, number>>;
}

export function lockHolder(dataDir: string): Promise<LockHolder | undefined>;
export function takeLock(dataDir: string): Promise<{ release(): void }>;
