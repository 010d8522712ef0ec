import { SERVICE_CODES } from './services.js';
import type { ServiceCode } from './services.js';

/** Services that can be requested in the host country: all but reception on arrival and follow-up after a return. */
export const HOST_SERVICES: readonly ServiceCode[] = SERVICE_CODES.filter((code) => code !== 'SV-01' && code !== 'SV-26');

/** Somewhere safe to sleep. An unaccompanied child gets a care placement instead of a shelter. */
export const bedServiceFor = (isChildAlone: boolean): ServiceCode => (isChildAlone ? 'SV-12' : 'SV-03');

/** Returns the services that are offered to everyone who is referred. */
export const defaultHostServices = (isChildAlone: boolean): ServiceCode[] => [
  bedServiceFor(isChildAlone),
  'SV-05',
  'SV-08',
  'SV-16',
  'SV-23',
];

/** The maximum number of days from the first to the last day of one request. */
export const LONGEST_HOST_DAYS = 180;
