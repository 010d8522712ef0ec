import type { DestinationLevel, IndividualLevel, OverallLevel } from '@safeguard/contracts';
import type { LevelTables } from '../rulebook/rulebook-content.js';

/** See docs/reference/generated/rulebook.md#overall-level. A level guides people and adds safeguards; it never removes one. */
export function overallLevel(individual: IndividualLevel, destination: DestinationLevel, tables: LevelTables): OverallLevel {
  return tables.overall[individual][destination];
}
