import { Injectable } from '@nestjs/common';
import { caseNumberDigits, isUuid } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, newId, Problem } from '@safeguard/platform';
import { plainText } from '@safeguard/values';
import { subjectOf } from '../../case/act/alert-messages.js';
import { closingOf } from '../../referral/file/referral-file.js';
import type { ReferralFile } from '../../referral/file/referral-file.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import type { ReferralAct } from '../../referral/file/referral-files.service.js';
import { needsTwoIdentifiers } from './match-status.js';
import type { MatchSource } from './match-status.js';
import { matchView, matchWithReturn } from './referral-match-view.service.js';
import type { AnsweredMatchView, MatchAnswerDto } from './referral-match.dto.js';
import { ReferralMatch } from './referral-match.entity.js';
import { returnToMatch } from './referral-match.queries.js';
import { ReferralSyncService } from './referral-sync.service.js';
import type { LockedReturn } from './referral-sync.service.js';

const RIGHT = 'referral.link';

type Change = Partial<Pick<ReferralMatch, 'status' | 'rejectedBy' | 'isSettled' | 'conflicts' | 'hasRetraction' | 'decidedAt'>>;

const matchDecidedProblem = (detail: string): Problem => new Problem('match-decided', 409, detail);
const invalidCaseProblem = (detail: string): Problem => invalidField('#/case', 'not-found', detail);

function rejection(match: ReferralMatch, { userId }: Caller, now: Date): Change {
  if (match.status !== 'open') throw matchDecidedProblem('This match is already decided. To end a link, retract it.');
  if (match.rejectedBy.includes(userId))
    throw new Problem('second-identifier-required', 409, 'You have already answered. Another identifier must give the same answer.');
  const rejectedBy = [...match.rejectedBy, userId];
  return rejectedBy.length < 2 && needsTwoIdentifiers(match) ? { rejectedBy } : { rejectedBy, status: 'different', decidedAt: now };
}

/** Records an identifier's decisions on a match. Each changes the match, the hold and the return's facts in one transaction. */
@Injectable()
export class ReferralMatchService {
  constructor(
    private readonly referrals: ReferralFiles,
    private readonly returns: ReferralSyncService,
  ) {}

  /**
   * Records a decision on a match. One identifier may link the files, even against earlier decisions. Throws `match-decided` or
   * `second-identifier-required` (409).
   */
  answer(caller: Caller, referralId: string, matchId: string, { answer, reasons }: MatchAnswerDto): Promise<AnsweredMatchView> {
    return this.change(caller, referralId, matchId, (match, { now, add }) => {
      add('match-answer', { matchId, answer }, { reasons });
      if (answer === 'different') return rejection(match, caller, now);
      if (match.status === 'linked') throw matchDecidedProblem('These files are already linked.');
      return { status: 'linked', rejectedBy: [], isSettled: false, decidedAt: now };
    });
  }

  /** Retracts a link: the filled facts become unknown, and the match reopens. Throws `match-decided` (409) if the files are not linked. */
  retract(caller: Caller, referralId: string, matchId: string, reasons: string): Promise<AnsweredMatchView> {
    return this.change(caller, referralId, matchId, (match, { add }) => {
      if (match.status !== 'linked') throw matchDecidedProblem('These files are not linked, so there is nothing to retract.');
      add('match-answer', { matchId, answer: 'retracted' }, { reasons });
      return { status: 'open', conflicts: [], hasRetraction: true, decidedAt: null };
    });
  }

  /** Opens a match with the principal of a return. It is compared like any other match, so a mistyped number cannot link a stranger. */
  nameCase(caller: Caller, referralId: string, named: string): Promise<AnsweredMatchView> {
    return this.referrals.act(caller, referralId, RIGHT, async ({ tx, file, now, add }) => {
      if (closingOf(file)?.facts.attachedTo !== undefined)
        throw new Problem('referral-closed', 409, 'This referral was attached to another file. Link that file instead.');
      const text = named.trim();
      const found = await returnToMatch(tx, isUuid(text) ? text : null, caseNumberDigits(plainText(text)));
      if (found === undefined) throw invalidCaseProblem('is not the number or reference of a submitted return');
      const locked = await this.returns.lock(tx, found);
      const principal = locked.opened.file.persons.find(({ role }) => role === 'principal');
      if (principal === undefined || locked.snapshot.closedAt !== null)
        throw invalidCaseProblem('is a return that is closed or names no person');
      const matchId = await this.open(
        tx,
        file,
        locked,
        { personRef: principal.personRef, role: 'principal', source: 'case-reference' },
        now,
      );
      add('match-answer', { matchId, answer: 'named' });
      return { match: await matchView(tx, matchId, caller) };
    });
  }

  /** Opens a match regardless of the identities, unless it is already open or linked. Call it in the system context. */
  async open(
    tx: Tx,
    file: ReferralFile,
    locked: LockedReturn,
    { personRef, role, source }: { readonly personRef: string; readonly role: ReferralMatch['personRole']; readonly source: MatchSource },
    now: Date,
  ): Promise<string> {
    const repository = tx.getRepository(ReferralMatch);
    const { referralId } = file;
    const known = await repository.findOneBy({ referralId, personRef });
    if (known?.status === 'open' || known?.status === 'linked') return known.matchId;
    const matchId = known?.matchId ?? newId();
    const opening = { source, status: 'open' as const, rejectedBy: [], isDue: true, foundAt: now, decidedAt: null };
    const { returnId, caseRef, organisation: authority } = locked.snapshot;
    if (known === null)
      await repository.insert({ ...opening, matchId, referralId, returnId, caseRef, authority, personRef, personRole: role });
    else await repository.update(matchId, opening);
    await this.returns.alertOpen(tx, file, matchId, now);
    await this.returns.sync(tx, locked, now);
    return matchId;
  }

  private change(
    caller: Caller,
    referralId: string,
    matchId: string,
    decide: (match: ReferralMatch, act: ReferralAct) => Change,
  ): Promise<AnsweredMatchView> {
    return this.referrals.act(caller, referralId, RIGHT, async (act) => {
      const { tx, file, now } = act;
      const repository = tx.getRepository(ReferralMatch);
      const [, found] = await matchWithReturn(tx, referralId, matchId);
      const locked = await this.returns.lock(tx, found);
      // Reads the match again now that the return is locked.
      const [match] = await matchWithReturn(tx, referralId, matchId);
      const change = decide(match, act);
      await repository.update(matchId, change);
      if (change.status === 'open') await this.returns.alertOpen(tx, file, matchId, now);
      else if (change.status !== undefined) await this.referrals.clear(tx, file, 'AL-53', subjectOf(matchId), now);
      await this.returns.sync(tx, locked, now);
      return { match: await matchView(tx, matchId, caller) };
    });
  }
}
