import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { STEP_PATHS } from '../case-page/next-step.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { nextAction } from './next-action.js';
import type { NextAction } from './next-action.js';
import { useObstacleText } from './obstacle-text.js';
import { useFirstDay, useTravel } from './travel.js';

const OWN_SENTENCES = ['not-told', 'cleared', 'has-left', 'checks-due', 'checks-later', 'day-of-travel'] as const;
const WAITING: readonly string[] = ['checks-later', 'day-of-travel'];
const TRAVEL_ACTION_TEXTS = {
  dates: ['journey:go.dates', 'journey:dates.too-early'],
  rebook: ['journey:change', 'journey:next.rebook'],
  call: ['journey:go.call', 'journey:next.call'],
} as const;

function pathOf({ step }: NextAction): string {
  if (step === 'identity') return STEP_PATHS.identity;
  if (step === 'notify') return '/letter?then=travel';
  return step === 'dates' ? '/decision#dates' : '/decision#next-travel-step';
}

/** The overview's primary button for an approved return: the next action of the travel timeline. */
export function useTravelVerdict(planned: PlannedReturn, isApproved: boolean) {
  const { t } = useTranslation(['case-page', 'journey']);
  const { caseRef, travelWindow } = planned;
  const departurePreview = api.useQuery(
    'get',
    '/api/returns/{caseRef}/departure',
    { params: { path: { caseRef } } },
    { enabled: isApproved },
  );
  const reasonOf = useObstacleText(caseRef, departurePreview.data?.obstacles);
  const travel = useTravel(caseRef, isApproved);
  const firstDay = useFirstDay(planned, travel.data, { enabled: isApproved });
  if (!isApproved || departurePreview.data === undefined || travel.data === undefined)
    return { isLoading: departurePreview.isLoading || travel.isLoading };
  const isTooEarly = travelWindow !== null && travelWindow.latest < (firstDay ?? '');
  const action = nextAction({ prospect: departurePreview.data, travel: travel.data, isTooEarly, now: departurePreview.dataUpdatedAt });
  const href = `/returns/${caseRef}${pathOf(action)}`;
  if (action.because === undefined) {
    const [label, sentence] = TRAVEL_ACTION_TEXTS[action.step];
    return { next: { href, label: t(label), sentence: t(sentence) } };
  }
  const { step, because } = action;
  const own = OWN_SENTENCES.find((each) => each === because);
  const sentence = own === undefined ? reasonOf(because) : t(`next.${own}`);
  return { next: { href, label: t(`go.${step}`), sentence, isSentenceOnly: WAITING.includes(because) } };
}
