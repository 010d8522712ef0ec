import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { Upstreams } from './upstreams.client.js';

const FRESH_MS = 60_000;
const WAIT_MS = 3_000;

/** Keeps a copy of the authorities' duty numbers, which are needed when intake does not respond. */
@Injectable()
export class DutyNumbers extends DueTasks {
  byAuthority: ReadonlyMap<string, string> = new Map();
  private freshUntil = 0;

  constructor(private readonly upstreams: Upstreams) {
    super('2s', [
      {
        id: 'copy of duty numbers',
        description: 'Copies the duty numbers from intake once a minute, to show them during an outage.',
        // Ignores a failed refresh, because the health check already reports an outage of intake. The last copy stays in use meanwhile.
        run: () => this.refresh().catch(() => 0),
        runsWhileClockInDoubt: true,
      },
    ]);
  }

  private async refresh(): Promise<number> {
    if (performance.now() < this.freshUntil) return 0;
    const asked = { path: '/api/duty-numbers', method: 'GET', signal: AbortSignal.timeout(WAIT_MS) } as const;
    const { statusCode, body } = await this.upstreams.request('intake', asked);
    const numbers = (await body.json()) as Record<string, string>;
    if (statusCode !== 200) return 0;
    this.byAuthority = new Map(Object.entries(numbers));
    this.freshUntil = performance.now() + FRESH_MS;
    return 0;
  }
}
