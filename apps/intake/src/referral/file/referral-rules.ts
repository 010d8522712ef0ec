import { addMonths } from '@safeguard/contracts';
import type { ReferralState } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { assistanceRule } from '../assistance/assistance.js';
import { emergencyBedRule } from '../assistance/emergency-bed.js';
import { identificationRule } from '../identification/identification-rule.js';
import { identificationOf } from '../identification/identification.js';
import { withOneOverdueAlert } from '../identification/overdue-alert.js';
import { claimRule } from '../justice/claim-rule.js';
import { packageRule } from '../transnational/packages.js';
import { welfareRule } from '../welfare/welfare-rule.js';
import { joinedInto } from './joined-files.js';
import { closingOf, recordsOf } from './referral-file.js';
import type { ReferralFile } from './referral-file.js';
import type { ReferralAlert, ReferralRule } from './referral-rule.js';

const REFERRAL_RULES: readonly ReferralRule[] = [identificationRule, claimRule, welfareRule, assistanceRule, emergencyBedRule, packageRule];

export interface Derived {
  readonly state: ReferralState;
  readonly dueFor: string | null;
  readonly dueAt: Date | null;
  /** The alerts that are active now. */
  readonly alerts: readonly ReferralAlert[];
  readonly closingBlocks: readonly string[];
  readonly nextChangeAt: Date | null;
  readonly closedAt: Date | null;
  readonly eraseAt: Date | null;
}

const orderOf = (at: Date | null): number => at?.getTime() ?? Number.MAX_SAFE_INTEGER;

/** Applies every rule to a referral. A closed referral has no tasks and no alerts. */
export function derive(file: ReferralFile, now: Date): Derived {
  const results = REFERRAL_RULES.map((rule) => rule(file, now));
  const closing = closingOf(file);
  const ofOpenFile = closing === undefined ? results : [];
  const alerts = ofOpenFile.flatMap((result) => result.alerts ?? []);
  const [work] = ofOpenFile.flatMap((result) => result.work ?? []).toSorted((a, b) => orderOf(a.dueAt) - orderOf(b.dueAt));
  const changes = [...results.flatMap((result) => result.changesAt ?? []), ...alerts.flatMap(({ from, until }) => [from, until ?? from])];
  const request = recordsOf(file, 'erasure-request').find(({ position }) => position > (closing?.position ?? Infinity));
  return {
    state: identificationOf(file, now).state,
    dueFor: work?.dueFor ?? null,
    dueAt: work?.dueAt ?? null,
    alerts: withOneOverdueAlert(alerts.filter(({ from, until }) => from <= now && (until === undefined || now < until))),
    closingBlocks: [...new Set(results.flatMap((result) => result.closingBlocks ?? []))],
    nextChangeAt: changes.filter((at) => at > now).toSorted((a, b) => orderOf(a) - orderOf(b))[0] ?? null,
    closedAt: closing?.recordedAt ?? null,
    // A joined referral is erased together with the referral in which it continues.
    eraseAt:
      closing === undefined || joinedInto(file) !== undefined
        ? null
        : (request?.recordedAt ?? addMonths(closing.recordedAt, PROCESS_RULES.retention.file.months)),
  };
}
