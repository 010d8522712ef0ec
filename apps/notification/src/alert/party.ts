import { accountPseudonym } from '@safeguard/contracts';
import type { Addressee, AudienceEntry } from '../routing/audience.js';

interface Acknowledgeable {
  readonly state: 'open' | 'acknowledged' | 'closed';
  readonly audience: readonly AudienceEntry[];
  /** The parties that have acknowledged. Null if none has, or if an earlier release acknowledged the alert for everybody. */
  readonly parties: readonly string[] | null;
}

/** Returns the party for which the user acknowledges: their own account if the alert names it, otherwise their organisation. */
export function partyOf(who: Addressee, { audience }: Pick<Acknowledgeable, 'audience'>): string {
  const own = accountPseudonym(who);
  return audience.some(({ account }) => account === own) ? own : who.organisation;
}

/** Returns the state that the user sees. Another party's acknowledgement ends the escalation, but leaves the alert open for this user. */
export function stateFor(who: Addressee, alert: Acknowledgeable): Acknowledgeable['state'] {
  return alert.state === 'acknowledged' && alert.parties?.includes(partyOf(who, alert)) === false ? 'open' : alert.state;
}

/** `stateFor` in SQL, for the alert `a`. */
export const stateForSql = (party: string): string =>
  `CASE WHEN a.state = 'acknowledged' AND ${party} <> ALL (a.parties) THEN 'open' ELSE a.state END`;

/** `partyOf` in SQL, for the alert `a`. */
export const partyOfSql = (account: string, organisation: string): string =>
  `CASE WHEN a.audience @> jsonb_build_array(jsonb_build_object('account', ${account}::text)) THEN ${account} ELSE ${organisation}::text END`;
