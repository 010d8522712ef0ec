import { isUnavailable, Problem } from '@safeguard/platform';

/** Nothing is wrong with a case: the database, or what opens the keys of persons, is away. The same work may succeed later. */
export const isPassing = (error: unknown): boolean =>
  isUnavailable(error) || (error instanceof Problem && error.slug === 'service-unavailable');
