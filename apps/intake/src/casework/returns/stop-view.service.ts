import type { ReturnState, Role } from '@safeguard/contracts';
import { isShown } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { liftedStops } from '../../case/state/active-stops.service.js';
import type { LiftedStop, ActiveStop } from '../../case/state/active-stops.service.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import type { ActText, EncryptedText } from '../../vault/identity-vault/encrypted-values.js';
import type { ReturnView } from './return-view.dto.js';

interface Reader {
  readonly organisation: string;
  readonly roles: readonly Role[];
}

interface StopViews {
  /** The texts that this reader may see. */
  readonly sealed: readonly EncryptedText[];
  readonly viewWith: (texts: ReadonlyMap<string, ActText>) => Pick<ReturnView, 'stops' | 'liftedStops'>;
}

/** Loads the lifted stops, which matter only while a decision is still to be made. */
export const liftedStopsOf = (tx: Tx, returnId: string, state: ReturnState): Promise<LiftedStop[]> =>
  state !== 'approved' && isBeforeDeparture(state) ? liftedStops(tx, returnId) : Promise.resolve([]);

/** Builds the views of a case's stops, showing only the reasons that the timeline shows the same reader. */
export function stopViews(active: readonly ActiveStop[], lifted: readonly LiftedStop[], { organisation, roles }: Reader): StopViews {
  // Monitors answer an escort's stop, so they read its reasons too.
  const readsReasons = (stop: ActiveStop): boolean =>
    stop.organisation === organisation || isShown(stop.whose === 'escort' ? 'timeline.reasons-of-decisions' : 'timeline.reasons', roles);
  const answered = isShown('timeline.reasons-of-decisions', roles) ? lifted : [];
  const view = (stop: ActiveStop, texts: ReadonlyMap<string, ActText>) => {
    const { stopId, cause, stoppedAt, whose, actId, sealed, wordsLost } = stop;
    const known = { stopId, cause, stoppedAt: stoppedAt.toISOString(), whose };
    if (!readsReasons(stop)) return { ...known, reasons: null, unreadable: false };
    return { ...known, reasons: texts.get(actId)?.reasons ?? null, unreadable: wordsLost || (sealed !== null && !texts.has(actId)) };
  };
  return {
    sealed: [
      ...[...active, ...lifted].filter(readsReasons),
      ...answered.map(({ liftingActId, liftingSealed }) => ({ actId: liftingActId, sealed: liftingSealed })),
    ],
    viewWith: (texts) => ({
      stops: active.map((stop) => view(stop, texts)),
      liftedStops: lifted.map((stop) => ({
        ...view(stop, texts),
        liftedAt: stop.liftedAt.toISOString(),
        answer: texts.get(stop.liftingActId)?.reasons ?? null,
      })),
    }),
  };
}
