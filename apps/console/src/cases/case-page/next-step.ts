import type { components } from '../../shared/api/schema.js';
import type { PlannedReturn } from '../case/planned-return.js';

type Prospect = components['schemas']['DepartureProspectView'];
type About = PlannedReturn['turn']['about'];

/** Where each step is done, below the address of the case. Its button is labelled `go.<step>`. */
export const PLACES = {
  tasks: '/tasks',
  review: '/review',
  adverse: '/review',
  refuse: '/outcome',
  outcome: '/outcome',
  support: '/support',
  documents: '/documents',
  check: '/check',
  notify: '/letter',
  'sharing-consent': '/decision#departure',
  plan: '/decision#departure',
  checks: '/decision#departure',
  depart: '/decision#departure',
  journey: '/decision#departure',
  history: '/history',
  identity: '#who-it-is',
  stop: '#stop',
  linked: '#earlier-files',
  objection: '#objections',
  travellers: '#travellers',
} as const;
export type Step = keyof typeof PLACES;

const BY_TURN: Readonly<Record<About, Step>> = {
  draft: 'tasks',
  review: 'tasks',
  'suspended-by-order': 'stop',
  'not-safe': 'stop',
  'papers-in-doubt': 'stop',
  halted: 'stop',
  'protection-check': 'tasks',
  'earlier-file': 'linked',
  objection: 'objection',
  'child-along': 'travellers',
  'admission-anew': 'documents',
  'another-partner': 'documents',
  consent: 'documents',
  'look-failed': 'checks',
  safeguard: 'review',
  other: 'check',
  'support-planned': 'support',
  'no-partner': 'support',
  support: 'support',
  decision: 'check',
  'second-signature': 'check',
  'decision-again': 'check',
  reconfirmation: 'check',
  approved: 'journey',
  refused: 'notify',
  'on-the-way': 'journey',
  'not-arrived': 'journey',
  'danger-reported': 'history',
  'follow-up': 'journey',
  withdrawn: 'history',
  closed: 'history',
};

/** While these are the turn, an unfinished task comes first. */
const TASKS_FIRST: readonly About[] = ['review', 'safeguard', 'other', 'support-planned', 'no-partner', 'support'];

/** The step before approval, or after the departure. `task`: the officer's next task. */
export function stepOf({ turn, openSafeguards }: Pick<PlannedReturn, 'turn' | 'openSafeguards'>, hasTask: boolean): Step | 'task' {
  if (hasTask && TASKS_FIRST.includes(turn.about)) return 'task';
  if (turn.about !== 'safeguard') return BY_TURN[turn.about];
  if (openSafeguards.some(({ bar }) => bar !== null)) return 'outcome';
  return openSafeguards.some(({ standing }) => standing === 'adverse') ? 'adverse' : 'review';
}

/** What the officer can settle at once, in the order of the work. */
const BY_OBSTACLE: readonly (readonly [string, Step])[] = [
  ['not-told', 'notify'],
  ['not-identified', 'identity'],
  ['not-named-to-partner', 'sharing-consent'],
  ['no-journey', 'plan'],
];
/** These end when the day of the journey comes. */
const UNTIL_THE_DAY = ['outside-window', 'not-the-journey-planned'];

export interface DepartureStep {
  readonly step: Step;
  /** The obstacle that explains the step, or what the case waits for. */
  readonly because: string;
}

/** The step between approval and departure. */
export function departureStep({ obstacles, lastLooks, journeys }: Omit<Prospect, 'earliest'>, now: number): DepartureStep {
  const [journey, another] = journeys;
  const hasLeft = journey !== undefined && another === undefined && Date.parse(journey.departsAt) <= now;
  if (obstacles.length === 0) return { step: 'depart', because: 'cleared' };
  const settled = BY_OBSTACLE.find(([wanted]) => obstacles.some(({ code }) => code === wanted));
  if (settled !== undefined) return { step: settled[1], because: settled[0] };
  if (hasLeft) return { step: 'journey', because: 'has-left' };
  if (lastLooks.some(({ outcome }) => outcome !== 'holds')) return { step: 'checks', because: 'checks-due' };
  const isCheck = ({ code, guard }: (typeof obstacles)[number]): boolean => guard === 'G-11' && code !== 'arrival-hour';
  // With G-12 it means that the journey leaves within the objection period, which waiting does not cure.
  const isWaiting = ({ code, guard }: (typeof obstacles)[number]): boolean =>
    code === 'T-08' || (guard !== 'G-12' && UNTIL_THE_DAY.includes(code));
  const other = obstacles.find((obstacle) => !isCheck(obstacle) && !isWaiting(obstacle));
  return { step: 'journey', because: other?.code ?? (obstacles.some(isCheck) ? 'checks-later' : 'day-of-travel') };
}
