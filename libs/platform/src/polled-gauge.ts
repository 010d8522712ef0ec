import { Gauge } from 'prom-client';
import { metrics } from './metrics.js';

type Readings = Promise<readonly (readonly [labelValue: string, value: number])[]>;

/** A gauge with one label, read at each scrape. It has no value while the reading fails, because a stale value would hide a problem. */
export class PolledGauge {
  private read: (() => Readings) | undefined;

  constructor(name: string, help: string, label: string) {
    const gauge: Gauge = new Gauge({
      name,
      help,
      labelNames: [label],
      registers: [metrics],
      collect: async () => {
        const readings = (await this.read?.().catch(() => undefined)) ?? [];
        gauge.reset();
        for (const [labelValue, value] of readings) gauge.set({ [label]: labelValue }, value);
      },
    });
  }

  watch(read: () => Readings): void {
    this.read = read;
  }

  unwatch(): void {
    this.read = undefined;
  }
}
