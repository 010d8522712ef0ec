import type { components } from '../../shared/api/schema.js';

export type Destination = components['schemas']['DestinationReadinessView'];
export type CheckStatus = Destination['checks'][number];
export type Check = CheckStatus['check'];

export const hasReturns = ({ openReturns, transitReturns }: Destination): boolean => openReturns + transitReturns > 0;
export const isDue = ({ status }: CheckStatus): boolean => status !== 'current';

/** Returns the URL of the checks form for these countries. */
export const formFor = (countries: readonly string[]): string => `/readiness?check=${countries.join(',')}`;
