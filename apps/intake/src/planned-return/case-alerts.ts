import type { Facts } from '@safeguard/contracts';
import { thisTime, raised } from '../act/raised.js';
import type { CaseStanding } from './case-standing.js';
import type { PreparedRevision } from './prepare-revision.js';

/** Alerts that follow from what a fact became, not from a judgement: consent taken back (AL-15), disclosure without consent (AL-14). */
export function factAlerts(standing: CaseStanding, before: Facts, after: Facts, at: Date): object[] {
  const became = (name: 'consentStatus' | 'disclosureToOrigin', value: string): boolean => after[name] === value && before[name] !== value;
  return [
    ...(became('consentStatus', 'withdrawn') ? [raised('AL-15', standing, { at, subject: thisTime(at), reasons: ['SG-23'] })] : []),
    ...(became('disclosureToOrigin', 'without-consent')
      ? [raised('AL-14', standing, { at, subject: thisTime(at), reasons: ['SG-42'] })]
      : []),
  ];
}

/** AL-15 of somebody who no longer agrees, once: what it changed on record may have raised it. */
export function withWithdrawal(alerts: readonly object[], standing: CaseStanding, at: Date): readonly object[] {
  const isRaised = alerts.some((alert) => 'code' in alert && alert.code === 'AL-15');
  return isRaised ? alerts : [...alerts, raised('AL-15', standing, { at, subject: thisTime(at), reasons: ['SG-23'] })];
}

/** AL-01 for every return; AL-04 at once for a child, under the key that the derivation raises it with after the review. */
export function registrationAlerts(standing: CaseStanding, { facts }: PreparedRevision, at: Date): object[] {
  return [
    raised('AL-01', standing, { at }),
    ...(facts.isChild === 'yes' ? [raised('AL-04', standing, { at })] : []),
    ...factAlerts(standing, {}, facts, at),
  ];
}
