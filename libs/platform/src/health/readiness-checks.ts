import { Injectable } from '@nestjs/common';

const CHECK_TIMEOUT_MS = 2_000;

/** What must answer before a process takes work. */
@Injectable()
export class ReadinessChecks {
  private readonly checks = new Map<string, { readonly check: () => Promise<void>; readonly isNeeded: boolean }>();
  private isStopping = false;

  /** `check` rejects while its part is away; one that is not needed is named then, and the process stays ready. A name is replaced. */
  register(name: string, check: () => Promise<void>, { isNeeded = true } = {}): void {
    this.checks.set(name, { check, isNeeded });
  }

  /** From now on not ready: balancers send no new work while what is in hand is finished. */
  stop(): void {
    this.isStopping = true;
  }

  async run(): Promise<{ ready: boolean; checks: Record<string, 'up' | 'down'> }> {
    const results = await Promise.all(
      [...this.checks].map(async ([name, { check, isNeeded }]) => ({ name, isNeeded, up: await isUp(check) })),
    );
    return {
      ready: !this.isStopping && results.every(({ up, isNeeded }) => up || !isNeeded),
      checks: Object.fromEntries(results.map(({ name, up }) => [name, up ? 'up' : 'down'])),
    };
  }
}

async function isUp(check: () => Promise<void>): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const tooLate = new Promise<boolean>((resolve) => {
    timer = setTimeout(() => {
      resolve(false);
    }, CHECK_TIMEOUT_MS);
  });
  try {
    return await Promise.race([check().then(() => true), tooLate]);
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
  }
}
