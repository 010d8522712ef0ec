import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { PLACES } from '../case-page/next-step.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { nextAction } from './next-action.js';
import type { NextAction } from './next-action.js';
import { useFirstDay, useTravel } from './travel.js';

const OWN_SENTENCES = ['not-told', 'cleared', 'has-left', 'checks-due', 'checks-later', 'day-of-travel'] as const;
const WAITING: readonly string[] = ['checks-later', 'day-of-travel'];
const OF_TRAVEL = {
  dates: ['journey:go.dates', 'journey:dates.too-early'],
  rebook: ['journey:change', 'journey:next.rebook'],
  call: ['journey:go.call', 'journey:next.call'],
} as const;

function placeOf({ step }: NextAction): string {
  if (step === 'identity') return PLACES.identity;
  if (step === 'notify') return '/letter?then=travel';
  return step === 'dates' ? '/decision#dates' : '/decision#next-travel-step';
}

/** The overview's primary button for an approved return: the next action of the travel timeline. */
export function useTravelVerdict(planned: PlannedReturn, isApproved: boolean) {
  const { t } = useTranslation(['case-page', 'journey']);
  const reasonOf = useReasons();
  const { caseRef, travelWindow } = planned;
  const prospect = api.useQuery('get', '/api/returns/{caseRef}/departure', { params: { path: { caseRef } } }, { enabled: isApproved });
  const travel = useTravel(caseRef, isApproved);
  const firstDay = useFirstDay(planned, travel.data, { enabled: isApproved });
  if (!isApproved || prospect.data === undefined || travel.data === undefined) return { isLoading: prospect.isLoading || travel.isLoading };
  const isTooEarly = travelWindow !== null && travelWindow.latest < (firstDay ?? '');
  const action = nextAction({ prospect: prospect.data, travel: travel.data, isTooEarly, now: prospect.dataUpdatedAt });
  const href = `/returns/${caseRef}${placeOf(action)}`;
  if (action.because === undefined) {
    const [label, sentence] = OF_TRAVEL[action.step];
    return { next: { href, label: t(label), sentence: t(sentence) } };
  }
  const { step, because } = action;
  const own = OWN_SENTENCES.find((each) => each === because);
  const sentence = own === undefined ? reasonOf(because) : t(`next.${own}`);
  return { next: { href, label: t(`go.${step}`), sentence, standsAlone: WAITING.includes(because) } };
}
