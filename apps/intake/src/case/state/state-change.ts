import {
  ALERTS,
  AttentionCleared,
  AttentionRaised,
  messageOf,
  MOST_AUDIENCE,
  OF_THE_AUTHORITY,
  PARTNER_DUTIES,
  ReturnClosed,
  ReturnRefused,
  ReturnReopened,
  ReturnStatusChanged,
  ReturnSupportChecked,
  ReturnSuspended,
  ReturnUpdated,
} from '@safeguard/contracts';
import type { MessageClass, ReturnState } from '@safeguard/contracts';
import { isBeforeDeparture, leftWithoutSupport } from './alert-conditions.js';
import type { Attention } from './alert-conditions.js';
import { alertOf, hasNewCause } from './alert-keys.js';
import type { CaseSnapshot, SupportCheck } from './case-snapshot.js';
import type { DerivedState } from './return-state.js';
import { checkSupport } from './support-pause.js';
import { whoseTurn } from './whose-turn.js';
import type { TurnAbout } from './whose-turn.js';

/** What every message about a return says; `version` counts them, assigned under the return's lock. */
export interface AboutReturnFields {
  readonly caseRef: string;
  readonly revision: number;
  readonly version: number;
  readonly authority: string;
  readonly destinationCountry: string | null;
  readonly at: string;
}

/** A message of an act (`return.approved` …), built when its version is known. */
export interface Announcement {
  readonly returnId: string;
  readonly build: (about: AboutReturnFields) => object;
}

/** What is to be stored and said after a derivation. */
export interface StateChange {
  readonly returnId: string;
  readonly state: ReturnState;
  readonly since: Date;
  readonly reasons: readonly string[];
  readonly nextChangeAt: Date | null;
  readonly dueAt: Date | null;
  /** Who has to do something: a role, an issuer of evidence, `system` or `nobody`. */
  readonly turnOf: string;
  /** What officers, senior or not, have to do: not everybody may. null where it is the turn of others. */
  readonly turnAbout: TurnAbout | null;
  readonly attention: readonly string[];
  readonly support: SupportCheck;
  readonly eventVersion: number;
  /** An approval that fell with this derivation. */
  readonly suspends: { readonly approvalId: string; readonly causes: readonly string[] } | null;
  readonly messages: readonly object[];
  /** Nothing of the stored row differs. */
  readonly unchanged: boolean;
}

export function audienceOf(
  code: keyof typeof ALERTS,
  standing: Pick<CaseSnapshot, 'organisation' | 'partnerOrganisations' | 'partnersByLiaison'>,
): AttentionRaised['audience'] {
  const audience = ALERTS[code].audience.flatMap((role): AttentionRaised['audience'] => {
    if (OF_THE_AUTHORITY.includes(role)) return [{ role, organisation: standing.organisation }];
    if (!PARTNER_DUTIES.includes(role)) return [{ role }];
    const partners = standing.partnerOrganisations.slice(0, 15);
    const isPassedOn = role === 'partner-coordinator' && partners.some((each) => standing.partnersByLiaison.includes(each));
    return [...partners.map((organisation) => ({ role, organisation })), ...(isPassedOn ? [{ role: 'partner-liaison' }] : [])];
  });
  // An alert for two roles of every partner could not be sent, and would take its act along.
  return audience.slice(0, MOST_AUDIENCE);
}

/** After a change of destination the old promises stand here until word of their end comes: their partners do not learn the new one. */
export function countryFor(audience: AttentionRaised['audience'], { current, confirmations }: CaseSnapshot): string | null {
  const destination = current?.destinationCountry ?? null;
  const elsewhere = confirmations.filter(({ country }) => country !== destination);
  return elsewhere.some(({ organisation }) => audience.some((each) => each.organisation === organisation)) ? null : destination;
}

const dedupeKey = (key: string, caseRef: string): string => `${alertOf(key)}:${caseRef}`;

/**
 * Each is said when it begins or has a further cause. One that was taken on before, or whose end was lost, would swallow this
 * one; unless reintegration-partner raises the same key.
 */
const callsAgain = (key: string): boolean => key !== 'AL-10' && key !== 'AL-17';

/** reintegration-partner raises the same alert under the same key: of whoever has left, it alone says when support is there again. */
const isLeftToPartners = (key: string, { departure }: CaseSnapshot): boolean => key === 'AL-10' && departure !== null;

/** The alert for a danger that was entered in error stays open, so that a monitor sees it. */
const isLeftToMonitors = (key: string, { correctsDanger }: CaseSnapshot): boolean =>
  correctsDanger === true && ['AL-02', 'AL-03', 'AL-04'].includes(alertOf(key));

/** An alert of this kind that is over for whoever was told of it. */
export const attentionOver = (key: string, caseRef: string, at: Date): AttentionCleared =>
  messageOf(AttentionCleared, { dedupeKey: dedupeKey(key, caseRef), at: at.toISOString() });

function attentionMessages(standing: CaseSnapshot, wanted: readonly Attention[], isPaused: boolean, at: Date): object[] {
  const { caseRef, stored } = standing;
  const storedAs = (key: string): string | undefined => stored.attention.find((each) => alertOf(each) === alertOf(key));
  const raised = wanted.filter(({ key, causes }) => {
    const before = storedAs(key);
    return before === undefined || (causes === undefined ? !stored.attention.includes(key) : hasNewCause(before, causes));
  });
  // An open alert keeps its first reasons and notifies nobody twice, so a new cause replaces it.
  const replaced = raised.filter(({ key, causes }) => causes !== undefined && storedAs(key) !== undefined);
  const cleared = stored.attention.filter(
    (key) =>
      !wanted.some((attention) => alertOf(attention.key) === alertOf(key)) &&
      !isLeftToPartners(key, standing) &&
      !isLeftToMonitors(key, standing),
  );
  return [
    ...replaced.map(({ key }) => attentionOver(key, caseRef, new Date(at.getTime() - 1))),
    ...raised.map(({ code, key, severity, reasons, dueAt, roles }) => {
      // During a pause, partners do not hear that another partner's support was lost.
      const audience = audienceOf(code, isPaused && code === 'AL-10' ? { ...standing, partnerOrganisations: [] } : standing);
      return messageOf(AttentionRaised, {
        code,
        severity,
        dedupeKey: dedupeKey(key, caseRef),
        callsAgain: callsAgain(key),
        caseRef,
        country: countryFor(audience, standing),
        dueAt: dueAt?.toISOString() ?? null,
        audience: audience.filter(({ role }) => roles?.includes(role) ?? true),
        authority: standing.organisation,
        reasons: [...reasons],
        at: at.toISOString(),
      });
    }),
    ...cleared.map((key) => attentionOver(key, caseRef, at)),
  ];
}

const AWAY: readonly ReturnState[] = ['departed', 'departed-outside', 'arrived', 'in-follow-up'];

/** What the acts that others follow do not announce themselves: that one was taken back, that somebody came back, or that the file was closed. */
function courseChange({ stored: { announcedState: from }, departure }: CaseSnapshot, to: ReturnState): MessageClass | null {
  if (from === null) return null;
  if (isBeforeDeparture(to)) return isBeforeDeparture(from) ? null : ReturnReopened;
  if (to === 'closed') return departure === null ? ReturnClosed : null;
  if (!AWAY.includes(from)) return null;
  return to === 'refused' ? ReturnRefused : to === 'withdrawn' ? ReturnClosed : null;
}

const isNews = ({ isPaused, sharesArrival, revision }: SupportCheck, { stored: { support }, current }: CaseSnapshot): boolean =>
  current !== null && (isPaused !== support.isPaused || sharesArrival !== support.sharesArrival || revision !== support.revision);

const same = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((value, index) => value === b[index]);

/**
 * Compares what was derived with what is stored and was announced: the row to write, and what leaves with it. `announcements` come
 * with a human act, which is news to whoever has the case before them also where it changes no state.
 */
export function stateChange(standing: CaseSnapshot, derived: DerivedState, at: Date, announcements?: readonly Announcement[]): StateChange {
  const { stored, approval, caseRef, revision, organisation, current } = standing;
  const { state, reasons } = derived;
  const { whose, about: turnAbout } = whoseTurn(standing, derived, at);
  let { eventVersion } = standing;
  const said = (version: number): AboutReturnFields => ({
    caseRef,
    revision,
    version,
    authority: organisation,
    destinationCountry: current?.destinationCountry ?? null,
    at: at.toISOString(),
  });
  const about = (): AboutReturnFields => said((eventVersion += 1));
  const messages = (announcements ?? []).filter(({ returnId }) => returnId === standing.returnId).map(({ build }) => build(about()));
  const codes = reasons.filter((reason) => /^[A-Za-z0-9-]{1,40}$/.test(reason)).slice(0, 100);
  const checked = checkSupport(standing, derived);
  const support = checked ?? stored.support;
  // A departure ends the pause by its own message.
  const pause =
    checked === null || standing.departure !== null ? null : { supportPaused: checked.isPaused, arrivalShared: checked.sharesArrival };
  const isNewState = state !== stored.announcedState && state !== 'draft';
  if (isNewState) {
    const change = { from: stored.announcedState, to: state, reasons: codes, ...pause };
    messages.push(messageOf<ReturnStatusChanged>(ReturnStatusChanged, { ...about(), ...change }));
    const course = courseChange(standing, state);
    if (course !== null) messages.push(messageOf(course, about()));
    if (state === 'suspended') messages.push(messageOf<ReturnSuspended>(ReturnSuspended, { ...about(), causes: codes }));
  } else if (state !== 'draft' && state !== 'under-review' && (announcements !== undefined || !same(reasons, stored.reasons))) {
    // A hint counts nothing: whoever hears it fetches what there is.
    messages.push(messageOf(ReturnUpdated, said(Math.max(1, eventVersion))));
  }
  if (!isNewState && pause !== null && isBeforeDeparture(state) && isNews(support, standing))
    messages.push(messageOf<ReturnSupportChecked>(ReturnSupportChecked, { ...about(), ...pause }));
  const attention = derived.attention.map(({ key }) => key).sort();
  messages.push(
    ...attentionMessages(standing, [...derived.attention, ...leftWithoutSupport(standing, derived.clearance)], support.isPaused, at),
  );
  return {
    returnId: standing.returnId,
    state,
    since: state === stored.state ? stored.since : at,
    reasons,
    nextChangeAt: derived.nextChangeAt,
    dueAt: derived.dueAt,
    turnOf: whose,
    turnAbout: whose === 'officer' || whose === 'senior-officer' ? turnAbout : null,
    attention,
    support,
    eventVersion,
    suspends:
      derived.approval.is === 'suspended' && approval !== null && approval.suspension === null
        ? { approvalId: approval.approvalId, causes: derived.approval.causes }
        : null,
    messages,
    unchanged:
      state === stored.state &&
      state === (stored.announcedState ?? 'draft') &&
      messages.length === 0 &&
      same(reasons, stored.reasons) &&
      same(attention, stored.attention) &&
      derived.nextChangeAt?.getTime() === stored.nextChangeAt?.getTime(),
  };
}
