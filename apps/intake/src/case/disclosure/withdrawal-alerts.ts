import { addWorkingDays, ALERTS, AttentionRaised, messageOf, PARTNER_ROLES } from '@safeguard/contracts';
import { raised, thisTime } from '../act/alert-messages.js';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { audienceOf } from '../state/state-change.js';
import type { ConsentCode } from '../../person/consent-facts.js';

/** The partner deletes the history it was told within ten working days (docs/concepts/data-protection.md). */
const HISTORY_DELETED_WITHIN = 10;

/** Consents by which a partner holds something; one that withdrew may still have the name and the history. */
const HELD_BY_PARTNERS: readonly ConsentCode[] = ['CN-02', 'CN-04', 'CN-05'];

/** Whoever holds what the consent opened is told that it is over (AL-15). */
export function withdrawalAlerts(standing: CaseSnapshot, code: ConsentCode, at: Date): object[] {
  const isHeld = HELD_BY_PARTNERS.includes(code);
  const about = { at, reasons: [code], ...(code === 'CN-04' ? { dueAt: addWorkingDays(at, HISTORY_DELETED_WITHIN) } : {}) };
  const subject = `${code}.${thisTime(at)}`;
  const holders = isHeld || code === 'CN-01' ? standing : { ...standing, partnerOrganisations: [] };
  const audience = [...audienceOf('AL-15', holders), ...(code === 'CN-06' ? [{ role: 'monitor' }] : [])];
  const former = standing.formerPartners.filter((organisation) => isHeld && !standing.partnerOrganisations.includes(organisation));
  const toFormer = audienceOf('AL-15', { ...standing, partnerOrganisations: former }).filter(({ role }) =>
    PARTNER_ROLES.some((each) => each === role),
  );
  return [
    raised('AL-15', standing, { ...about, subject, audience }),
    // Without the country: where she goes now is no business of theirs.
    ...(former.length === 0
      ? []
      : [raised('AL-15', { ...standing, current: null }, { ...about, subject: `${subject}.former`, audience: toFormer })]),
  ];
}

/** What partners were handed has lost its purpose. Without the country, since some may be former ones; the officer sees that it is done. */
export function deletionAlert(
  { caseRef, organisation }: Pick<CaseSnapshot, 'caseRef' | 'organisation'>,
  partnerOrganisations: readonly string[],
  reason: 'handover-over' | 'person-removed' | 'contact-changed' | ConsentCode,
  at: Date,
  subject = `${reason}.${thisTime(at)}`,
): AttentionRaised {
  return messageOf(AttentionRaised, {
    code: 'AL-15',
    severity: ALERTS['AL-15'].severity,
    dedupeKey: `AL-15:${subject}:${caseRef}`,
    caseRef,
    country: null,
    // The very next call may put her in danger.
    dueAt: reason === 'contact-changed' ? null : addWorkingDays(at, HISTORY_DELETED_WITHIN).toISOString(),
    audience: audienceOf('AL-15', { organisation, partnerOrganisations, partnersByLiaison: [] }).filter(
      ({ role }) => role !== 'counsellor',
    ),
    authority: organisation,
    reasons: [reason],
    at: at.toISOString(),
  });
}
