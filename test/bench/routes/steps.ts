import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { dayFrom } from '../../../apps/demonstration/src/registration.js';
import type { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';

export type Ids = Readonly<Record<string, string>>;

export const OFFICER = 'olga.officer';
export const SENIOR = 'sara.senior';
export const SECOND_SENIOR = 'selim.senior';
export const IDENTIFIER = 'ida.identifier';
export const MONITOR = 'mona.monitor';
export const ANALYST = 'ana.analyst';
export const OPERATOR = 'otto.operator';
export const PARTNER = 'carla.coordinator';
export const COUNSELLOR = 'konrad.counsellor';
export const ASSESSOR = 'asha.assessor';

export const REASONS = 'Generated for a benchmark, and long enough to be a reason.';
export const PDF = ['application/pdf', `%PDF-1.7\n${' '.repeat(50_000)}%%EOF\n`] as const;
/** Some background tasks first run a minute after the start. */
export const PATIENCE_MS = 120_000;

export const day = (offset: number): string => dayFrom(new Date(), offset);

export const post = <T = Ids>(api: PublicApi, user: DemoUserName, path: string, body: object = {}): Promise<T> =>
  api.post<T>(user, path, body, randomUUID());
