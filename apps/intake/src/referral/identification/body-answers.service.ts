import type { FieldProblem } from '@safeguard/contracts';
import { FieldProblems, Problem } from '@safeguard/platform';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import type { ReferralAct } from '../file/referral-files.service.js';
import { dayIn } from '../mechanism/duration.js';
import type { Body, BoundMechanism } from '../mechanism/mechanism.js';
import { dayBefore, futureDay, futureInstant, instantBefore, instantOr, problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import type { AnswerContent, AnswerFacts } from './identification-kinds.js';
import type { ReferralBodyAnswerDto, ReferralDecisionDto } from './identification.dto.js';
import { lateEntry, lateEntryOfDay } from './late-entry.js';
import { panelProblems, votesOf } from './panel.js';
import { decisionBlocker, opinionBlocker } from './step-blocker.js';
import type { StepBlocker } from './step-blocker.js';
import { currentRound } from './steps.js';
import type { StepState } from './steps.js';

/** The body that gives a decision or opinion, and the channel that it uses. */
export type Answering = Omit<AnswerFacts, 'votes'> & { readonly signedBy?: string };

const notAmong = (field: string, values: readonly string[]): FieldProblems =>
  new FieldProblems(problemIf(true, field, 'is-in', `must be one of ${values.join(', ')}`));

export function stepNamed(file: ReferralFile, id: string): StepState {
  const { steps } = currentRound(file);
  const state = steps.find(({ step }) => step.id === id);
  if (state === undefined) throw notAmong('step', steps.map(({ step }) => step.id)); // prettier-ignore
  return state;
}

/**
 * Determines the body on whose behalf an organisation replies. An organisation replies for its own bodies. The referral's keeper also
 * enters the written replies of bodies without accounts.
 */
export function answeringFor(
  mechanism: BoundMechanism,
  bodies: readonly string[],
  named: string | undefined,
  organisation: string,
): Answering {
  if (bodies.length === 0) throw new Problem('step-not-open', 409, 'This step consults no other body.', { obstacle: 'no-consultation' });
  if (named !== undefined && !bodies.includes(named)) throw notAmong('body', bodies);
  const meant = named === undefined ? bodies : [named];
  const own = meant.filter((body) => mechanism.organisations.get(body) === organisation);
  const offlineBodies = organisation === mechanism.keeper ? meant.filter((body) => !mechanism.organisations.has(body)) : [];
  const [body, ...others] = own.length > 0 ? own : offlineBodies;
  if (body === undefined) throw new Problem('not-your-body', 403, `Your organisation does not answer for ${meant.join(' or ')}.`);
  if (others.length > 0) throw notAmong('body', [body, ...others]);
  return { body, source: own.length > 0 ? 'account' : 'paper' };
}

export function rejectIfBlocked(obstacle: StepBlocker | null): void {
  if (obstacle !== null) throw new Problem('step-not-open', 409, obstacle.detail, { obstacle: obstacle.code });
}

export function notificationProblems(notifiedOn: string | undefined, decidedAt: Date, { file, now }: ReferralAct): FieldProblem[] {
  const { timeZone } = file.mechanism.calendar;
  const decidedOn = dayIn(decidedAt, timeZone);
  return [...futureDay('notifiedOn', notifiedOn, now, timeZone), ...dayBefore('notifiedOn', notifiedOn, decidedOn, 'the decision')];
}

export function addNotification({ file, now, add }: ReferralAct, recordId: string, notifiedOn: string | undefined): void {
  if (notifiedOn === undefined) return;
  add('notification', { recordId, notifiedOn, ...lateEntryOfDay(notifiedOn, now, file.mechanism.calendar.timeZone) });
}

interface Question {
  readonly isFavourable: boolean;
  /** The earliest allowed time of the decision or opinion, and the event that set this limit. */
  readonly since: Pick<ReferralRecord, 'happenedAt'> & { readonly what: string };
}

/** Validates the fields that all decisions and opinions of a body have in common. Throws `invalid-fields` (422). */
export function checkedAnswer(
  act: ReferralAct,
  { signedBy, ...answering }: Answering,
  dto: ReferralBodyAnswerDto & { readonly notifiedOn?: string },
  { isFavourable, since }: Question,
): { facts: AnswerFacts; content: AnswerContent; at: Date } {
  const { reasons, positions, document, happenedAt, notifiedOn } = dto;
  const at = instantOr(happenedAt, act.now);
  refuseFields(
    futureInstant('happenedAt', happenedAt, act.now),
    instantBefore('happenedAt', happenedAt, since.happenedAt, since.what),
    notificationProblems(notifiedOn, at, act),
    panelProblems(act.file.mechanism.description.bodies[answering.body] as Body, positions, isFavourable),
    problemIf(
      answering.source === 'paper' && document === undefined,
      'document',
      'is-defined',
      `must name the written answer of ${answering.body}`,
    ),
  );
  const facts = { ...answering, votes: positions && votesOf(positions), ...lateEntry(at, act.now) };
  return { facts, content: { reasons, positions, document, signedBy }, at };
}

/** Records a body's decision or opinion on a step. Throws `step-not-open` (409) or `invalid-fields` (422). */
export function answerStep(act: ReferralAct, kind: 'decision' | 'opinion', answering: Answering, dto: ReferralDecisionDto): void {
  const { step, outcome, notifiedOn } = dto;
  const state = stepNamed(act.file, step);
  const { body } = answering;
  rejectIfBlocked(
    kind === 'opinion' ? opinionBlocker(state, body) : decisionBlocker(state, body, outcome, instantOr(dto.happenedAt, act.now)),
  );
  const since = { happenedAt: state.openedAt as Date, what: 'the start of the step' };
  const { facts, content, at } = checkedAnswer(act, answering, dto, { isFavourable: outcome === 'positive', since });
  const recordId = act.add(kind, { ...facts, step, outcome }, content, at);
  addNotification(act, recordId, notifiedOn);
}
