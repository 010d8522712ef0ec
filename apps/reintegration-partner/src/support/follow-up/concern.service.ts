import { Injectable } from '@nestjs/common';
import { ConcernRaised, messageOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, NotFoundOrDenied } from '@safeguard/platform';
import { isPartnerStaff, mayReportFor } from '../arrival/reporting-rights.js';
import { authorityAudience, partnerAudience, attentionRaised } from '../support-request/support-messages.js';
import type { ConcernDto, ConcernView } from './concern.dto.js';
import { followUnrecordedDeparture, followedCase, knowsCountry, confirmingPartners } from './concern.queries.js';
import type { Reporter } from './concern.queries.js';
import { indicatesHarm } from './follow-up-findings.js';
import { nextEventVersion } from './follow-up.queries.js';
import type { FollowedCase } from './followed-case.js';
import { Concern } from './concern.entity.js';

/** Records reports that a person is not safe. A report needs neither a scheduled follow-up nor a complete form. */
@Injectable()
export class ConcernService {
  constructor(
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Records a concern and raises its own AL-19 alert in the same commit. The lead partner and every other partner with a confirmation may
   * report; anyone else gets 404. The lead is not told of others' concerns, which may be about the lead itself.
   */
  raise(caller: Caller, caseRef: string, dto: ConcernDto): Promise<ConcernView> {
    return this.transactions.answer(caller, async (tx) => {
      const { concernId } = await this.raiseWithin(tx, caller, caseRef, dto);
      return { concernId };
    });
  }

  /** Records a concern inside a larger transaction, and also returns the reporting partner. */
  async raiseWithin(
    tx: Tx,
    caller: Caller,
    caseRef: string,
    { safety, retrafficking = 'unknown', told, partnerId }: ConcernDto,
    besides: Pick<ConcernRaised, 'action' | 'somebodyMissing'> = {},
  ): Promise<ConcernView & Pick<Reporter, 'partnerId'>> {
    const at = this.clock.now();
    const left = await asSystem(tx, () => followedCase(tx, caseRef.toLowerCase()));
    const reporter = await asSystem(tx, () => findReporter(tx, caller, { caseRef, ...left }, partnerId?.toLowerCase()));
    const followed = left ?? (reporter && (await asSystem(tx, () => followUnrecordedDeparture(tx, caseRef, reporter.partnerId, at))));
    if (followed === undefined || reporter === undefined)
      throw new NotFoundOrDenied('The case was not found, or your organisation does not support it.');
    if (!isPartnerStaff(caller, reporter) && told === undefined) {
      throw invalidField('#/told', 'on-behalf', 'must say who at the partner reported it, and how');
    }
    const concernId = newId();
    await tx.getRepository(Concern).insert({
      concernId,
      caseRef: followed.caseRef,
      safety,
      retrafficking,
      recordedBy: caller.userId,
      recordedFor: told ?? null,
      recordedAt: at,
    });
    const partner = reporter.isOut ? [] : partnerAudience(reporter);
    // A former partner is never told the country, even if it is unchanged. Otherwise a missing country would reveal that it had changed.
    const isCountryKnown = await asSystem(tx, () => knowsCountry(tx, followed, reporter.partnerId));
    const version = await asSystem(tx, () => nextEventVersion(tx, followed.caseRef, { isDanger: true }));
    const about = { caseRef: followed.caseRef, version, at: at.toISOString() };
    const found = { safety, retrafficking, harm: indicatesHarm({ safety, retrafficking }), ...besides };
    await this.outbox.add(tx, [
      messageOf(ConcernRaised, { ...about, partnerId: reporter.partnerId, organisation: reporter.organisation, ...found }),
      attentionRaised(
        {
          code: 'AL-19',
          severity: 'critical',
          dedupeKey: `AL-19:concern:${concernId}`,
          caseRef: followed.caseRef,
          authority: followed.authority,
          country: isCountryKnown ? followed.country : null,
          audience: [...partner, { role: 'monitor' }, { role: 'identifier' }, ...authorityAudience(followed.authority)],
          // Only users who may open the case learn which danger it is.
          reasons: ['not-safe', ...(besides.somebodyMissing === true ? ['somebody-missing'] : [])],
        },
        at,
      ),
    ]);
    await recordAudit(tx, { action: 'concern.raise', caller, subject: followed.caseRef, detail: { concernId } }, at);
    return { concernId, partnerId: reporter.partnerId };
  }

  /** Returns the partner for which the caller would report, or undefined if it may not report on this case. */
  reporterFor(tx: Tx, caller: Caller, caseRef: string): Promise<Reporter | undefined> {
    return asSystem(tx, async () => findReporter(tx, caller, { caseRef, ...(await followedCase(tx, caseRef)) }, undefined));
  }
}

/** Returns the partner that the caller belongs to or speaks for, or undefined if none may report on this case. */
async function findReporter(
  tx: Tx,
  caller: Caller,
  followed: Partial<FollowedCase> & Pick<FollowedCase, 'caseRef'>,
  named: string | undefined,
): Promise<Reporter | undefined> {
  const { partnerId = null, organisation = null, byLiaison = false } = followed;
  const lead = partnerId === null || organisation === null ? [] : [{ partnerId, organisation, byLiaison, isOut: false }];
  const all = [...lead, ...(await confirmingPartners(tx, followed.caseRef))];
  const own = all.filter((each) => !each.isOut && mayReportFor(caller, each));
  if (own.length === 0) return undefined;
  // A liaison's report may have waited offline while another partner took over. It is accepted, and attributed to the partner that made it.
  return (
    all.find((each) => each.partnerId === named && mayReportFor(caller, each)) ??
    (named === undefined ? own[0] : own.find((each) => isPartnerStaff(caller, each)))
  );
}
