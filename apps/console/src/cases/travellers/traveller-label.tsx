import { Text } from '@mantine/core';
import type { PlannedReturn } from '../case/planned-return.js';
import { everybodyOf, useWho } from './who-travels.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly personRef: unknown;
}

/** Above a name, where several travel: by the same words they are called everywhere else in the case. */
export function TravellerLabel({ planned, personRef }: Props) {
  const everybody = everybodyOf(planned);
  const whoIs = useWho(everybody);
  const person = everybody.find((each) => each.personRef === personRef);
  return everybody.length > 1 && person !== undefined ? <Text fw={600}>{whoIs(person)}</Text> : null;
}
