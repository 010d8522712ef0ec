import { Injectable } from '@nestjs/common';

const CHECK_TIMEOUT_MS = 2_000;

/** The checks that must pass before a process takes work. */
@Injectable()
export class ReadinessChecks {
  private readonly checks = new Map<string, { readonly check: () => Promise<void>; readonly isNeeded: boolean }>();
  private isStopping = false;

  /**
   * Registers or replaces a check, which rejects while its dependency is down. A failed check with `isNeeded: false` is reported, but the
   * process stays ready.
   */
  register(name: string, check: () => Promise<void>, { isNeeded = true } = {}): void {
    this.checks.set(name, { check, isNeeded });
  }

  /** Reports not ready from now on, so that load balancers send no new work while current work finishes. */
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
