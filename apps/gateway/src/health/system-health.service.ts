import { Injectable } from '@nestjs/common';
import type { AnsweringService } from '@safeguard/contracts';
import { Upstreams } from '../proxy/upstreams.client.js';

const TIMEOUT_MS = 3_000;

export interface ServiceHealth {
  readonly status: 'ready' | 'not-ready' | 'unreachable';
  readonly checks?: Readonly<Record<string, string>>;
}

/** Collects each service's own readiness report. */
@Injectable()
export class SystemHealthService {
  constructor(private readonly upstreams: Upstreams) {}

  async ask(): Promise<Record<string, ServiceHealth>> {
    return Object.fromEntries(
      await Promise.all(this.upstreams.services.map(async (service) => [service, await this.of(service)] as const)),
    );
  }

  private async of(service: AnsweringService): Promise<ServiceHealth> {
    try {
      const { statusCode, body } = await this.upstreams.request(service, {
        path: '/health/ready',
        method: 'GET',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      const { status, checks } = (await body.json()) as { status?: string; checks?: Record<string, string> };
      const isReady = statusCode === 200 && status !== 'degraded';
      return { status: isReady ? 'ready' : 'not-ready', ...(checks === undefined ? {} : { checks }) };
    } catch {
      return { status: 'unreachable' };
    }
  }
}
