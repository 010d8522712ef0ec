import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { OWN_ZONE } from '../../shared/ui/time-zones.js';
import { localTimeToInstant } from '../../shared/ui/local-time.js';
import { attemptsToSend, NO_ATTEMPTS } from './attempts.js';
import type { PlannedReturn } from './planned-return.js';
import type { Act } from './possible-actions.js';

/** The extra fields that some actions need besides the reasons. */
export const NO_DETAILS = {
  by: 'unknown',
  knownThrough: 'other',
  leftLocal: '',
  leftZone: OWN_ZONE,
  place: '',
  /** Local time at the place of arrival. */
  arrivesLocal: '',
  arrivesZone: '',
  guardianHeard: '',
  parent: '',
  relative: '',
  remove: '',
  actId: '',
  wrong: 'wrong-details',
  attempts: NO_ATTEMPTS,
};
export type Details = typeof NO_DETAILS;
type DepartureOutside = components['schemas']['DepartureOutsideDto'];
type Retraction = components['schemas']['RetractionDto'];

export function useRareActions({ caseRef, revision }: PlannedReturn, readMarks: string[], onReasonsUnsaved: (words: string) => void) {
  const withdraw = api.useMutation('post', '/api/returns/{caseRef}/withdrawal');
  const outside = api.useMutation('post', '/api/returns/{caseRef}/departure-outside');
  const abort = api.useMutation('post', '/api/returns/{caseRef}/departure-aborted');
  const turnBack = api.useMutation('post', '/api/returns/{caseRef}/turned-back');
  const refuseEntry = api.useMutation('post', '/api/returns/{caseRef}/entry-refused');
  const divert = api.useMutation('post', '/api/returns/{caseRef}/diverted');
  const stop = api.useMutation('post', '/api/returns/{caseRef}/stop', {
    onSuccess: ({ wordsLost }, { body }) => {
      if (wordsLost) onReasonsUnsaved(body.reasons);
    },
  });
  const find = api.useMutation('get', '/api/returns');
  const tie = api.useMutation('post', '/api/returns/{caseRef}/family');
  const untie = api.useMutation('post', '/api/returns/{caseRef}/family/removal');
  const separate = api.useMutation('post', '/api/returns/{caseRef}/separation');
  const retract = api.useMutation('post', '/api/returns/{caseRef}/retraction');
  const close = api.useMutation('post', '/api/returns/{caseRef}/closing');
  const params = { path: { caseRef } };
  const paramsWithRevision = { ...params, version: revision };
  /**
   * Looks the relative up by the text that the user entered. Unless exactly one return matches, the text is sent as is and the server
   * rejects it.
   */
  const addToFamily = async (search: string, reasons: string): Promise<unknown> => {
    const { items } = await find.mutateAsync({ params: { query: { q: search, limit: 2 } } });
    const [found, ...more] = items;
    return tie.mutateAsync({ params, body: { with: found === undefined || more.length > 0 ? search : found.caseRef, reasons } });
  };
  return (action: Act, reasons: string, details: Details): Promise<unknown> => {
    const { by, knownThrough, leftLocal, leftZone, place, arrivesLocal, arrivesZone, guardianHeard, parent, actId, wrong } = details;
    switch (action) {
      case 'withdraw-person':
        return withdraw.mutateAsync({ params: paramsWithRevision, body: { by: 'person', reasons } });
      case 'withdraw-authority':
        return withdraw.mutateAsync({ params: paramsWithRevision, body: { by: 'authority', reasons } });
      case 'missing':
        return stop.mutateAsync({ params, body: { reasons, cause: 'person-missing' } });
      case 'family':
        return addToFamily(details.relative.trim(), reasons);
      case 'untie':
        return untie.mutateAsync({
          params: paramsWithRevision,
          body: { remove: details.remove, reasons, ...(guardianHeard === '' ? {} : { guardianHeard }) },
        });
      case 'name-parent':
      case 'separation':
        return separate.mutateAsync({
          params: paramsWithRevision,
          body: {
            reasons,
            readMarks,
            separates: action === 'separation',
            ...(guardianHeard === '' ? {} : { guardianHeard }),
            ...(parent === '' ? {} : { parent }),
          },
        });
      case 'outside':
        return outside.mutateAsync({
          params,
          body: {
            by,
            knownThrough,
            account: reasons,
            ...(leftLocal === '' ? {} : { happenedAt: localTimeToInstant(leftLocal, leftZone) }),
          } as DepartureOutside,
        });
      case 'diverted':
        return divert.mutateAsync({ params, body: { reasons, place, scheduledArrivalAt: localTimeToInstant(arrivesLocal, arrivesZone) } });
      case 'aborted':
        return abort.mutateAsync({ params, body: { reasons } });
      case 'turned-back':
        return turnBack.mutateAsync({ params, body: { reasons } });
      case 'entry-refused':
        return refuseEntry.mutateAsync({ params, body: { reasons } });
      case 'mistake':
        return retract.mutateAsync({ params, body: { actId, reason: wrong as Retraction['reason'], explanation: reasons } });
      case 'untraceable':
        return close.mutateAsync({
          params: paramsWithRevision,
          body: { reason: action, explanation: reasons, attempts: attemptsToSend(details.attempts) },
        });
      default:
        return close.mutateAsync({ params: paramsWithRevision, body: { reason: action, explanation: reasons } });
    }
  };
}
