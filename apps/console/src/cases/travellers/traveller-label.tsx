import { Text } from '@mantine/core';
import type { PlannedReturn } from '../case/planned-return.js';
import { travellersOf, useTravellerLabel } from './who-travels.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly personRef: unknown;
}

/** Labels a traveller above their name if several people travel, with the same label as elsewhere in the case. */
export function TravellerLabel({ planned, personRef }: Props) {
  const everybody = travellersOf(planned);
  const travellerLabel = useTravellerLabel(everybody);
  const person = everybody.find((each) => each.personRef === personRef);
  return everybody.length > 1 && person !== undefined ? <Text fw={600}>{travellerLabel(person)}</Text> : null;
}
