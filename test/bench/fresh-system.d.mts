import type pg from 'pg';

interface FreshSystem {
  readonly address: string;
  readonly issuer: string;
  readonly pids: Readonly<Record<'country-risk', number>>;
  readonly pools: Readonly<Record<'country_risk' | 'intake', pg.Pool>>;
}

export function withFreshSystem<T>(options: object, work: (system: FreshSystem) => Promise<T>): Promise<T>;
