import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { asSystem, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, NotFoundOrDenied } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseTarget } from '../../case/act/case-act.service.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import type { ReferralFormDto, ReferralReceiptView } from '../../referral/form/referral-form.dto.js';
import { ReferralIntake } from '../../referral/form/referral-intake.service.js';
import { NO_PATCH } from '../revision/read-patch.js';
import { RevisionService } from '../revision/revision.service.js';
import { ReferralMatchService } from './referral-match.service.js';
import { ReferralSyncService } from './referral-sync.service.js';

/** The statuses of an identification that is under way or has succeeded. Noting indicators adds nothing to them. */
const IDENTIFIED: readonly unknown[] = ['indicators-noted', 'reasonable-grounds', 'confirmed', 'presumed-final'];
const INDICATORS_NOTED = { ...NO_PATCH, facts: { identificationStatus: 'indicators-noted' } };

/** Lets an officer refer a person on their own return. */
@Injectable()
export class ReturnReferralService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly revisions: RevisionService,
    private readonly intake: ReferralIntake,
    private readonly referrals: ReferralFiles,
    private readonly returns: ReferralSyncService,
    private readonly matches: ReferralMatchService,
    private readonly clock: Clock,
  ) {}

  /**
   * Submits a referral, which puts the return on hold at once. An anonymous notification about the principal only notes the indicators on
   * the return.
   */
  refer(caller: Caller, caseRef: string, personRef: string | undefined, form: Readonly<ReferralFormDto>): Promise<ReferralReceiptView> {
    const of = { caseRef, right: 'referral.submit-from-return' } as const;
    const refer = async (tx: Tx): Promise<ReferralReceiptView> => {
      const locked = await this.returns.lock(tx, await this.cases.lock(tx, caller, of));
      const { persons, identities, facts } = locked.opened.file;
      const person = persons.find((each) => (personRef === undefined ? each.role === 'principal' : each.personRef === personRef));
      if (person === undefined) throw new NotFoundOrDenied('This person is not on the return.');
      const identity = form.consent === 'refused' ? form.identity : (form.identity ?? identities.get(person.personRef));
      const receipt = await this.intake.submit(tx, caller, { ...form, ...(identity !== undefined && { identity }) });
      const [file] = receipt.referralId === null ? [] : await this.referrals.load(tx, [receipt.referralId]);
      if (file !== undefined)
        await asSystem(tx, () =>
          this.matches.open(tx, file, locked, { personRef: person.personRef, role: person.role, source: 'return' }, this.clock.now()),
        );
      else if (person.role === 'principal' && !IDENTIFIED.includes(facts.identificationStatus)) await this.noteIndicators(tx, caller, of);
      return receipt;
    };
    return this.cases.withKeys(caller, of, () => this.transactions.answer(caller, refer));
  }

  private async noteIndicators(tx: Tx, caller: Caller, of: CaseTarget): Promise<void> {
    await this.cases.performWithin<object>(tx, caller, of, async (_, snapshot, now) =>
      isBeforeDeparture(snapshot.stored.state)
        ? this.revisions.change(tx, caller, snapshot, { right: 'return.revise', kind: 'revise' }, INDICATORS_NOTED, now)
        : { result: {} },
    );
  }
}
