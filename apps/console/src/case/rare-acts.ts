import { instantOf } from '@safeguard/vocabulary/zone-time';
import { api } from '../api/client.js';
import type { components } from '../api/schema.js';
import type { PlannedReturn } from './planned-return.js';

type State = PlannedReturn['state'];

const BEFORE: readonly State[] = ['under-review', 'awaiting-support', 'blocked', 'ready-for-decision', 'approved', 'suspended'];
const ON_THE_WAY: readonly State[] = ['departed', 'departed-outside'];
const ARRIVED: readonly State[] = ['arrived', 'in-follow-up'];
const ENDED: readonly State[] = ['refused', 'withdrawn'];

/** What happens more rarely, and while a case is in which state; the server has the last word. */
const ACTS = {
  'withdraw-person': [...BEFORE, 'refused'],
  'withdraw-authority': [...BEFORE, 'refused'],
  missing: BEFORE,
  family: [...BEFORE, ...ENDED],
  'name-parent': BEFORE,
  separation: BEFORE,
  outside: [...BEFORE, ...ENDED, 'closed'],
  diverted: ON_THE_WAY,
  aborted: ON_THE_WAY,
  'turned-back': ON_THE_WAY,
  'entry-refused': ON_THE_WAY,
  'follow-up-complete': ARRIVED,
  'monitoring-declined': ARRIVED,
  death: [...BEFORE, ...ON_THE_WAY, ...ARRIVED, ...ENDED],
  'refusal-final': ['refused'],
  withdrawn: ['withdrawn'],
  mistake: [...BEFORE, ...ON_THE_WAY, ...ARRIVED, ...ENDED, 'closed'],
  duplicate: [...BEFORE, ...ENDED],
  'registered-in-error': [...BEFORE, ...ENDED],
} as const satisfies Record<string, readonly State[]>;
export type Act = keyof typeof ACTS;

/** These make a case vanish from the work of others, or decide who leaves with whom. */
const OF_SENIORS: readonly Act[] = ['duplicate', 'registered-in-error', 'name-parent', 'separation'];

export function possibleActs({ state, reasons, party, facts }: PlannedReturn, isSenior: boolean): readonly Act[] {
  // That it was a refused entry is often learnt when she is back.
  const cameBack = state === 'suspended' && reasons.some((reason) => reason === 'turned-back' || reason === 'aborted');
  return (Object.keys(ACTS) as Act[]).filter(
    (act) =>
      ((ACTS[act] as readonly State[]).includes(state) || (act === 'entry-refused' && cameBack)) &&
      (isSenior || !OF_SENIORS.includes(act)) &&
      (act !== 'separation' || party?.kind === 'family') &&
      (act !== 'name-parent' || (party?.kind === 'family' && facts['childSituation'] === 'with-parent')),
  );
}

/** What some of them ask for besides words. */
export const NO_DETAILS = {
  by: 'unknown',
  knownThrough: 'other',
  place: '',
  /** By the clocks of the place. */
  arrivesLocal: '',
  arrivesZone: '',
  guardianHeard: '',
  parent: '',
  relative: '',
  actId: '',
  wrong: 'wrong-details',
};
export type Details = typeof NO_DETAILS;
type Outside = components['schemas']['DepartureOutsideDto'];
type Retraction = components['schemas']['RetractionDto'];

/** `2027-01-13T23:00` there, as an instant. */
function whenClocksShow(local: string, zone: string): string {
  const [day = '', time = ''] = local.split('T');
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return instantOf({ day, minute: hours * 60 + minutes }, zone).toISOString();
}

export function useRareActs({ caseRef, revision }: PlannedReturn) {
  const withdraw = api.useMutation('post', '/api/returns/{caseRef}/withdrawal');
  const outside = api.useMutation('post', '/api/returns/{caseRef}/departure-outside');
  const abort = api.useMutation('post', '/api/returns/{caseRef}/departure-aborted');
  const turnBack = api.useMutation('post', '/api/returns/{caseRef}/turned-back');
  const refuseEntry = api.useMutation('post', '/api/returns/{caseRef}/entry-refused');
  const divert = api.useMutation('post', '/api/returns/{caseRef}/diverted');
  const stop = api.useMutation('post', '/api/returns/{caseRef}/stop');
  const find = api.useMutation('get', '/api/returns');
  const tie = api.useMutation('post', '/api/returns/{caseRef}/family');
  const separate = api.useMutation('post', '/api/returns/{caseRef}/separation');
  const retract = api.useMutation('post', '/api/returns/{caseRef}/retraction');
  const close = api.useMutation('post', '/api/returns/{caseRef}/closing');
  const params = { path: { caseRef } };
  const asRead = { ...params, header: { 'If-Match': `"${revision}"` } };
  /** By what people have before them. Where that is not one return, the server says that it is no reference. */
  const tieTo = async (typed: string, reasons: string): Promise<unknown> => {
    const { items } = await find.mutateAsync({ params: { query: { q: typed, limit: 2 } } });
    const [found, ...more] = items;
    return tie.mutateAsync({ params, body: { with: found === undefined || more.length > 0 ? typed : found.caseRef, reasons } });
  };
  return (act: Act, reasons: string, details: Details): Promise<unknown> => {
    const { by, knownThrough, place, arrivesLocal, arrivesZone, guardianHeard, parent, actId, wrong } = details;
    switch (act) {
      case 'withdraw-person':
        return withdraw.mutateAsync({ params: asRead, body: { by: 'person', reasons } });
      case 'withdraw-authority':
        return withdraw.mutateAsync({ params: asRead, body: { by: 'authority', reasons } });
      case 'missing':
        return stop.mutateAsync({ params, body: { reasons, cause: 'person-missing' } });
      case 'family':
        return tieTo(details.relative.trim(), reasons);
      case 'name-parent':
      case 'separation':
        return separate.mutateAsync({
          params: asRead,
          body: {
            reasons,
            separates: act === 'separation',
            ...(guardianHeard === '' ? {} : { guardianHeard }),
            ...(parent === '' ? {} : { parent }),
          },
        });
      case 'outside':
        return outside.mutateAsync({ params, body: { by, knownThrough, account: reasons } as Outside });
      case 'diverted':
        return divert.mutateAsync({ params, body: { reasons, place, scheduledArrivalAt: whenClocksShow(arrivesLocal, arrivesZone) } });
      case 'aborted':
        return abort.mutateAsync({ params, body: { reasons } });
      case 'turned-back':
        return turnBack.mutateAsync({ params, body: { reasons } });
      case 'entry-refused':
        return refuseEntry.mutateAsync({ params, body: { reasons } });
      case 'mistake':
        return retract.mutateAsync({ params, body: { actId, reason: wrong as Retraction['reason'], explanation: reasons } });
      default:
        return close.mutateAsync({ params: asRead, body: { reason: act, explanation: reasons } });
    }
  };
}
