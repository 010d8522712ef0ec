import type pg from 'pg';

export interface FreshSystem {
  readonly address: string;
  readonly issuer: string;
  readonly pids: Readonly<Record<'country-risk', number>>;
  readonly pools: Readonly<Record<'country_risk' | 'intake' | 'notification' | 'reintegration_partner', pg.Pool>>;
  readonly mailFolder: string;
}

export function withFreshSystem<T>(options: object, work: (system: FreshSystem) => Promise<T>): Promise<T>;
