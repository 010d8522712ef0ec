import { Injectable } from '@nestjs/common';
import type { ReturnState } from '@safeguard/contracts';
import { isPartner, refusedDuring } from '@safeguard/identity';
import type { Act, Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { NeededKeys } from '../../vault/identity-vault/identity-vault.service.js';
import { CaseStateService } from '../state/case-state.service.js';
import type { DerivedCase } from '../state/case-state.service.js';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import type { Announcement } from '../state/state-change.js';
import { deriveState } from '../state/return-state.js';
import { stopsOf } from '../state/active-stops.service.js';
import { findCase, partyOf, personRole, sealedOf, travellers } from './case.queries.js';
import { marksOf } from './change-tokens.service.js';
import { notFound, requireRolesOnCase } from './roles-on-case.service.js';
import { waitEnded } from './arrival-wait-alerts.js';

/** Which case, and what the caller read of it. */
export interface OfCase {
  readonly caseRef: string;
  /** Left out where seconds count and nothing that was read is changed (stop, objection, a no). */
  readonly revision?: number;
  /** What was read of that which raises no revision. */
  readonly readMarks?: readonly string[] | undefined;
  /** What is done to it. For whom the policy does not allow it in their relation to the case, the case is not there. */
  readonly right: Act;
  /** Who departs together is locked together, in one order. */
  readonly wholeParty?: boolean;
  /** The act is about another case and only names this one, which may be in any state but `closed`. */
  readonly isOnlyNamed?: boolean;
}

/** What an act leaves besides its rows. */
export interface Performed<T> {
  readonly result: T;
  /** Messages about the return; their version is assigned under its lock. */
  readonly announcements?: readonly Announcement[];
  /** Alerts that the act raises or clears. */
  readonly alerts?: readonly object[];
}

/** How the case stands after an act. */
export interface CaseAnswer {
  readonly caseRef: string;
  readonly revision: number;
  readonly state: ReturnState;
  readonly reasons: readonly string[];
}

export const answerOf = ({ standing, derived }: DerivedCase): CaseAnswer => ({
  caseRef: standing.caseRef,
  revision: standing.revision,
  state: derived.state,
  reasons: derived.reasons,
});

export const changedSince = ({ revision }: CaseSnapshot): Problem =>
  new Problem('revision-changed', 412, 'The case has changed since you read it. Reload it and try again.', { revision });

/** Persons whom an act on the case may name for the first time; refuses what is refused anyway, before any key is asked for. */
export type Newcomers = (tx: Tx, standing: CaseSnapshot, now: Date) => Promise<readonly string[]>;
const nobody: Newcomers = () => Promise.resolve([]);

/** Removes family tracing that the person no longer wants. That takes a revision, so the registration layer implements it. */
export abstract class TracingEnd {
  abstract endIfUnwanted(tx: Tx, returnId: string, by: { readonly caller: Caller; readonly right: Act }, at: Date): Promise<void>;
}

/** The frame of every human act on one case: lock, check what was read, act, derive the state, say what changed; one transaction. */
@Injectable()
export class CaseActService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly vault: IdentityVault,
    private readonly tracing: TracingEnd,
    private readonly clock: Clock,
  ) {}

  /** `not-found` 404, `not-submitted` 409, `revision-changed` 412, and whatever `work` refuses. */
  perform<T extends object>(
    caller: Caller,
    of: OfCase,
    work: (tx: Tx, standing: CaseSnapshot, now: Date) => Promise<Performed<T>>,
    newcomers?: Newcomers,
  ): Promise<T & CaseAnswer> {
    return this.withKeys(
      caller,
      of,
      () => this.transactions.byKey.answer(caller, (tx) => this.performWithin(tx, caller, of, work)),
      newcomers,
    );
  }

  /**
   * Does `act`, whose transaction locks one case or several, with their keys at hand: no case is locked while a key service thinks. It
   * stands around every `performWithin`, and around whatever else opens or seals something under a lock.
   */
  withKeys<T>(
    caller: Caller,
    of: OfCase | ((tx: Tx) => Promise<readonly OfCase[]>),
    act: () => Promise<T>,
    newcomers: Newcomers = nobody,
  ): Promise<T> {
    const needed = (): Promise<NeededKeys> =>
      this.transactions.run(caller, async (tx) => this.keysOf(tx, caller, typeof of === 'function' ? await of(tx) : [of], newcomers));
    return this.vault.openedAhead(needed, act);
  }

  private async keysOf(tx: Tx, caller: Caller, cases: readonly OfCase[], newcomers: Newcomers): Promise<NeededKeys> {
    const returnIds: string[] = [];
    const named: string[] = [];
    for (const { wholeParty: _alone, ...of } of cases) {
      const standing = await this.lock(tx, caller, of);
      returnIds.push(standing.returnId);
      named.push(...(await newcomers(tx, standing, this.clock.now())));
    }
    const known = (await sealedOf(tx, returnIds)).flatMap(({ returnId, persons }) => [returnId, ...persons]);
    const isNew = (id: string): boolean => !known.includes(id);
    return { known, unsealed: returnIds.filter(isNew), newcomers: named.filter(isNew) };
  }

  /** The same as `perform` inside a transaction that does more. */
  async performWithin<T extends object>(
    tx: Tx,
    caller: Caller,
    of: OfCase,
    work: (tx: Tx, standing: CaseSnapshot, now: Date) => Promise<Performed<T>>,
  ): Promise<T & CaseAnswer> {
    const standing = await this.lock(tx, caller, of);
    const now = this.clock.now();
    const { state: before } = deriveState(standing, now);
    const { result, announcements = [], alerts = [] } = await work(tx, standing, now);
    await this.states.announce(tx, alerts);
    // A retraction or a removal lets the return go on without a revision, and partners are asked again.
    if (before === 'refused' || before === 'closed')
      await this.tracing.endIfUnwanted(tx, standing.returnId, { caller, right: of.right }, now);
    const [derived] = await this.states.rederive(tx, [standing.returnId], now, announcements);
    if (derived === undefined) throw new Error('a locked return vanished from its own transaction');
    await this.states.announce(tx, waitEnded(standing, derived.standing, now));
    const { state: after } = derived.derived;
    if (after !== before)
      await recordAudit(
        tx,
        { action: of.right, caller, subject: of.caseRef, detail: { state: [before, after], revision: standing.revision } },
        now,
      );
    // A partner is in the country of origin: what holds a return up (a claim, a testimony, an illness) is not theirs to learn.
    return { ...result, ...answerOf(derived), ...(isPartner(caller) ? { reasons: [] } : {}) };
  }

  /** The case under its lock, checked against what the caller read. */
  async lock(tx: Tx, caller: Caller, of: OfCase): Promise<CaseSnapshot> {
    const standing = await (of.wholeParty === true ? this.loadWithParty(tx, of.caseRef) : this.states.loadByReference(tx, of.caseRef));
    if (standing === undefined) throw notFound();
    const { returnId } = standing;
    await requireRolesOnCase(tx, caller, { returnId, authority: standing.organisation }, of.right);
    if (standing.submittedAt === null) throw new Problem('not-submitted', 409, 'This case is a draft. Submit it first.');
    if (of.revision !== undefined && of.revision !== standing.revision) throw changedSince(standing);
    const { state } = deriveState(standing, this.clock.now());
    const refusal = of.isOnlyNamed === true && state !== 'closed' ? undefined : refusedDuring(of.right, state);
    if (refusal !== undefined) throw new Problem(refusal, 409, `This action is not possible while the return is ${state}.`, { state });
    if (of.readMarks != null) {
      const read = new Set(of.readMarks);
      const marks = await marksOf(tx, standing, { state, stops: await stopsOf(tx, standing), reader: caller.userId });
      if (!marks.every((mark) => read.has(mark))) throw changedSince(standing);
    }
    return standing;
  }

  private async loadWithParty(tx: Tx, caseRef: string): Promise<CaseSnapshot | undefined> {
    const found = await findCase(tx, caseRef);
    if (found === undefined) return undefined;
    const party = await this.states.load(tx, await partyOf(tx, found.returnId));
    return party.find(({ returnId }) => returnId === found.returnId);
  }

  roleOf(tx: Tx, { returnId }: CaseSnapshot, personRef: string): ReturnType<typeof personRole> {
    return personRole(tx, returnId, personRef);
  }

  travellers(tx: Tx, { returnId }: CaseSnapshot): Promise<string[]> {
    return travellers(tx, returnId);
  }

  /** Everybody of the party, the case itself included, locked in one order. */
  async party(tx: Tx, { returnId }: CaseSnapshot): Promise<CaseSnapshot[]> {
    return this.states.load(tx, await partyOf(tx, returnId));
  }

  /** For an act that changes how somebody travels, and not the state. */
  wakeFamily(tx: Tx, changed: readonly CaseSnapshot[]): Promise<void> {
    return this.states.wakeFamily(tx, changed);
  }

  /** A look at the case before a question to other services, with what is refused without asking; nothing stays locked. */
  look<Found>(
    caller: Caller,
    of: OfCase,
    refuse: (tx: Tx, standing: CaseSnapshot, now: Date) => Promise<Found>,
  ): Promise<{ readonly standing: CaseSnapshot; readonly now: Date; readonly found: Found }> {
    return this.transactions.byKey.run(caller, async (tx) => {
      const standing = await this.lock(tx, caller, of);
      const now = this.clock.now();
      return { standing, now, found: await refuse(tx, standing, now) };
    });
  }
}
