import type { components } from '../../shared/api/schema.js';

type Schemas = components['schemas'];
export type Mission = Schemas['MissionView'];
export type MissionSummary = Schemas['MissionSummaryView'];
export type MonitoredCase = Schemas['MonitoredCaseView'];
export type Observation = Schemas['ObservationView'];
export type Recommendation = Schemas['RecommendationView'];

/** Caches for a day, so that a monitor who changes screens while offline still finds the mission on returning. */
export const CACHE_FOR_A_DAY = { gcTime: 24 * 3_600_000 };
