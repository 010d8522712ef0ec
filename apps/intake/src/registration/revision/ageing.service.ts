import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { dayOf, startOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId, Problem } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import { isPassing } from '../../vault/key-store/key-store.service.js';
import { ageingCases } from './ageing.queries.js';
import type { AgeingCase } from './ageing.queries.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import { CaseFileService } from './case-file.service.js';
import { nextRevision } from './next-revision.js';
import type { CaseFile } from './next-revision.js';
import { NO_PATCH } from './read-patch.js';
import { isAgreedByRemovedGuardian } from './resent-request.service.js';
import { RevisionService } from './revision.service.js';

const PAGE = 100;
const BY_TIME = { ...NO_PATCH, act: { whose: 'system', channel: 'api', reasons: 'Derived facts changed as time passed.' } } as const;

/** Done for the case's own organisation: row-level security shows no other case, and the act says that nobody did it. */
export const forOrganisation = (organisation: string, task: 'ageing' | 'visits'): Caller => ({
  issuer: 'system',
  userId: `system|${task}`,
  organisation,
  roles: ['officer'],
  name: 'system',
  machine: true,
});

/** An earlier version left the yes to CN-03 among the facts when its guardian was removed. Any revision takes it out. */
const holdsFallenYes = async (tx: Tx, returnId: string, file: CaseFile): Promise<boolean> =>
  file.facts.shareWithOriginAuthorities === 'yes' && (await isAgreedByRemovedGuardian(tx, { returnId, file, patch: NO_PATCH }));

/**
 * Derived facts change with time: a birthday, half a year after it. Each change is a revision of its own (docs/concepts/risk-review.md).
 */
@Injectable()
export class AgeingService implements OnModuleInit {
  private readonly logger = new Logger('Ageing');
  /** How far today's look has come; a start begins it anew. */
  private round: { readonly day: string; after?: string; isOver: boolean } | undefined;
  private startedAt!: Date;

  constructor(
    private readonly transactions: Transactions,
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly cases: CaseActService,
    private readonly files: CaseFileService,
    private readonly revisions: RevisionService,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.startedAt = this.clock.now();
  }

  /**
   * Looks at the next open cases that were not looked at today; returns how many. Every case has to be opened for it: to keep the day on
   * which it changes would be to keep a birthday in the clear. While keys or database are away it throws, and goes on later where it was.
   */
  async ageNext(): Promise<number> {
    const today = dayOf(this.clock.now());
    if (this.round?.day !== today) this.round = { day: today, isOver: false };
    const { round } = this;
    if (round.isOver) return 0;
    // What came since was derived today, by this version: the look would follow an import and open each of its cases again.
    const submittedBy = this.startedAt > startOf(today) ? this.startedAt : startOf(today);
    const page = await this.worker.run(SYSTEM, (tx) => ageingCases(tx, submittedBy, round.after, PAGE));
    const unchanged = await this.unchangedAmong(page);
    for (const each of page) {
      if (!unchanged.has(each.returnId)) await this.ageOne(each);
      round.after = each.returnId;
    }
    round.isOver = page.length < PAGE;
    return page.length;
  }

  /**
   * Whether the revision on file says what is derived today; where it does not, the next one is made. Asked before anybody signs or
   * leaves: today's look may not have come this far, and at registration nobody knew that an earlier file keeps her a child.
   */
  async isUpToDate(aged: AgeingCase): Promise<boolean> {
    if (!(await this.isOutdated(aged, (file) => file.identities.size > 0 && this.differs(file)))) return true;
    await this.revise(aged);
    return false;
  }

  /** Nearly every case is as it was yesterday. Where one does not open, those beside it are looked at singly too, which names it. */
  private async unchangedAmong(page: readonly AgeingCase[]): Promise<Set<string>> {
    const unchanged = new Set<string>();
    for (const organisation of new Set(page.map((each) => each.organisation))) {
      const returnIds = page.filter((each) => each.organisation === organisation).map(({ returnId }) => returnId);
      try {
        await this.transactions.run(forOrganisation(organisation, 'ageing'), async (tx) => {
          for (const [returnId, file] of await this.files.openSealed(tx, returnIds))
            if (!this.differs(file) && !(await holdsFallenYes(tx, returnId, file))) unchanged.add(returnId);
        });
      } catch (error) {
        if (isPassing(error)) throw error;
      }
    }
    return unchanged;
  }

  private async ageOne(aged: AgeingCase): Promise<void> {
    try {
      if (await this.isOutdated(aged, (file) => this.differs(file))) await this.revise(aged);
    } catch (error) {
      if (isPassing(error)) throw error;
      const said = 'derived facts of a case could not be brought up to date';
      if (error instanceof Problem) this.logger.warn({ caseRef: aged.caseRef, problem: error.slug }, said);
      else this.logger.error({ caseRef: aged.caseRef, err: error }, said);
    }
  }

  /** A look without a lock. */
  private isOutdated({ returnId, organisation }: AgeingCase, differs: (file: CaseFile) => boolean): Promise<boolean> {
    return this.transactions.byKey.run(forOrganisation(organisation, 'ageing'), async (tx) => {
      const file = (await this.files.open(tx, returnId))?.file;
      return file !== undefined && (differs(file) || (await holdsFallenYes(tx, returnId, file)));
    });
  }

  private differs(file: CaseFile): boolean {
    const { next } = nextRevision(file, NO_PATCH, [], dayOf(this.clock.now()), newId);
    return next.derivedDiffer || next.overcounted;
  }

  private async revise({ caseRef, organisation }: AgeingCase): Promise<void> {
    const caller = forOrganisation(organisation, 'ageing');
    const of = { caseRef, right: 'return.revise' } as const;
    const revise = (tx: Tx) =>
      this.cases.performWithin<object>(tx, caller, of, async (within, standing, now) =>
        // She may have left since the list was made: the record then stays what she was cleared on.
        isBeforeDeparture(standing.stored.state)
          ? this.revisions.change(within, caller, standing, { right: 'return.revise', kind: 'revise' }, BY_TIME, now)
          : { result: {} },
      );
    await this.cases.withKeys(caller, of, () => this.transactions.run(caller, revise));
  }
}
