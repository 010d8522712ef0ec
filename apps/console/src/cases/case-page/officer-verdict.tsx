import { useTranslation } from 'react-i18next';
import { isProhibited } from '../case/bars.js';
import { CaseVerdict, useTurn } from '../case/case-verdict.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { RefusalVerdict } from '../case/refusal-verdict.js';
import { isWishWithdrawn } from '../case/withdrawn-wish.js';
import { useTravelVerdict } from '../journey/travel-verdict.js';
import { useNextTask } from '../tasks/next-task.js';
import { useTaskLink, useTasks } from '../tasks/tasks.js';
import { PLACES, stepOf } from './next-step.js';
import type { Step } from './next-step.js';

/** The verdict with the officer's primary button, which always leads to the next step. */
export function OfficerVerdict({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case-page');
  const { caseRef } = planned;
  const current = useTurn(planned);
  const task = useNextTask(planned);
  const tasks = useTasks(planned);
  const counselling = useTaskLink(caseRef)('counselling');
  const isApproved = current.turn.about === 'approved';
  const travel = useTravelVerdict(planned, isApproved);
  const to = (step: Step) => ({ label: t(`go.${step}`), href: `/returns/${caseRef}${PLACES[step]}` });
  // Neither a task nor the end of a stop can remove this bar.
  if (isProhibited(planned)) return <CaseVerdict planned={planned} next={to('refuse')} />;
  if (current.turn.about === 'refused') return <RefusalVerdict planned={planned} isOfficer />;
  if (isWishWithdrawn(planned))
    return <CaseVerdict planned={planned} next={{ label: t('open-task', { task: counselling.title }), href: counselling.href }} />;
  if (travel.next !== undefined) return <CaseVerdict planned={planned} next={travel.next} />;
  // No button is better than one that changes under the pointer.
  if ((isApproved && travel.isLoading) || tasks.isLoading) return <CaseVerdict planned={planned} />;
  const step = stepOf(current, task !== undefined);
  if (step !== 'task' || task === undefined) return <CaseVerdict planned={planned} next={to(step === 'task' ? 'tasks' : step)} />;
  const next = {
    label: t('go.task', { task: task.title }),
    href: task.href,
    sentence: t('next.task'),
    standsAlone: current.turn.whose !== 'officer',
  };
  return <CaseVerdict planned={planned} next={next} />;
}
