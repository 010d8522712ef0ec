import type { DestinationLevel, IndividualLevel, OverallLevel } from '@safeguard/contracts';
import type { LevelTables } from '../rulebook/rulebook-content.js';

/**
 * Looks up the overall level (docs/reference/generated/rulebook.md#overall-level). A level guides users and adds safeguards, but never
 * removes one.
 */
export function overallLevel(individual: IndividualLevel, destination: DestinationLevel, tables: LevelTables): OverallLevel {
  return tables.overall[individual][destination];
}
