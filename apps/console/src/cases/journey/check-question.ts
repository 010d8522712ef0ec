import { useTranslation } from 'react-i18next';
import { useReasons } from '../../shared/reasons/reasons.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { travellersOf, useTravellerLabel } from '../travellers/who-travels.js';
import type { DepartureReadiness } from './travel.js';

/** The question of a pre-departure check, worded so that "Yes" always lets the person leave. With several travellers it names whom it is about. */
export function useCheckQuestion(
  planned: PlannedReturn,
): (check: Pick<DepartureReadiness['lastLooks'][number], 'kind' | 'personRef'>) => string {
  const { t } = useTranslation('journey');
  const reasonOf = useReasons();
  const everybody = travellersOf(planned);
  const travellerLabel = useTravellerLabel(everybody);
  return ({ kind, personRef }) => {
    const question = kind === 'litigation' ? t('check.litigation') : reasonOf(kind);
    const person = everybody.find((each) => each.personRef === personRef);
    return everybody.length > 1 && person !== undefined ? `${travellerLabel(person)}: ${question}` : question;
  };
}
