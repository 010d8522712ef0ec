import { useMe } from '../../shared/app/person.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useTaskLink, useTasks } from './tasks.js';
import type { Task, TaskLink } from './tasks.js';

/** Only a senior officer writes the senior note, in their own account. */
export const mayFillIn = ({ owner }: Task, roles: readonly string[]): boolean => owner !== 'senior-officer' || roles.includes(owner);

/** Analysts complete the destination's data on the country page. Only the safety of the region is a question about this person. */
const isCasework = ({ owner, safeguards }: Task): boolean => owner !== 'analyst' || safeguards.includes('SG-09');

/** The first of these tasks that the reader can work on now. */
export const firstOpen = (tasks: readonly Task[], roles: readonly string[]): Task | undefined =>
  tasks.find((task) => (task.status === 'not-started' || task.status === 'in-progress') && isCasework(task) && mayFillIn(task, roles));

/** The task for the primary button; undefined when all are done or wait for somebody else. */
export function useNextTask(planned: PlannedReturn): TaskLink | undefined {
  const { roles } = useMe();
  const linkTo = useTaskLink(planned.caseRef);
  const task = firstOpen(useTasks(planned).data?.items ?? [], roles);
  return task && linkTo(task.id);
}
