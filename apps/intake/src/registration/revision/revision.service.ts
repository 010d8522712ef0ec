import { Injectable, Logger } from '@nestjs/common';
import { dayOf, FAMILY_TRACING, MOST_EVIDENCE } from '@safeguard/contracts';
import type { FieldProblem } from '@safeguard/contracts';
import { mayDoPart } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, newId, Problem } from '@safeguard/platform';
import { QueryFailedError } from 'typeorm';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer, OfCase, Performed } from '../../case/act/case-act.service.js';
import { notFound } from '../../case/act/roles-on-case.service.js';
import { onePerFact } from '../../person/facts/risk-indicators.js';
import type { Statement } from '../../person/facts/risk-indicators.js';
import { withConsentTakenBack } from '../consent/consent-withdrawal.js';
import type { PersonInput } from '../../person/identity/read-persons.js';
import { TracingEndService } from '../service-choice/tracing-end.service.js';
import { refuseChangingKept, refuseRetractingKept } from '../referral-fill/kept-by-referral.service.js';
import { withTracing } from './added-services.js';
import { CaseFileService } from './case-file.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { loadCurrentCase } from './current-case.queries.js';
import { correctionIn } from './fact-correction.service.js';
import { FieldReading } from '../../person/field-reading.js';
import { graveAgain, takeGraveFactsOff } from './grave-fact.service.js';
import { personAnswers } from '../create/new-registration.js';
import { contentOf, isSameRecord, nextRevision, personOnFile } from './next-revision.js';
import type { CaseFile, NextRevision } from './next-revision.js';
import {
  refuseMakingAdult,
  refuseMakingAnother,
  refuseMakingParent,
  refuseUndisclosing,
  refuseYesAfterNo,
} from './fact-override.service.js';
import { EVIDENCE_FIELDS, readPatch } from './read-patch.js';
import type { ReturnPatch } from './read-patch.js';
import { newsIn, withOriginals } from './resent-request.service.js';
import { endOf } from '../../case/state/return-state.js';
import { RevisionRecordService } from './revision-record.service.js';
import type { Revised, Revising } from './revision-record.service.js';
import { AUTHORITY, refuseCorrectionOnTheWay, refuseLeavingSomebodyOut, refuseTakingBack } from './retraction-rules.service.js';
import {
  meantForChildren,
  overruledWarnings,
  repeatedWarnings,
  warnedOfAgain,
  warningsUnsaid,
  withStatements,
} from './risk-indicator.service.js';
import type { Change } from './risk-indicator.service.js';
import { originsOf } from './statement-authors.queries.js';

const MAX_WITH_FAVOURABLE = 400;
const MAX_WITH_ADVERSE = 460;

/** Of what a message holds, good news leaves room for bad news, and that for the no (EV-12) of everybody on the return. */
function roomFor(added: NextRevision['added']): number {
  if (added.some(({ outcome }) => outcome === 'favourable')) return MAX_WITH_FAVOURABLE;
  return added.some(({ kind }) => kind !== 'EV-12') ? MAX_WITH_ADVERSE : MOST_EVIDENCE;
}

export const fieldProblems = (problems: readonly FieldProblem[]): FieldProblems =>
  new FieldProblems(problems.map((problem) => ({ ...problem, pointer: `#${problem.pointer}` })));

/** What the reading of a change depends on besides the request. */
export function patchContext({ organisation, roles }: Caller, standing: CaseSnapshot, now: Date): Parameters<typeof readPatch>[2] {
  const outsider = standing.organisation !== organisation || !roles.some((role) => AUTHORITY.includes(role));
  return { today: dayOf(now), roles, window: standing.current?.window ?? null, outsider };
}

/** Changes what is on record about a return. Every change is a new revision; the one before stays as it was. */
@Injectable()
export class RevisionService {
  private readonly logger = new Logger('Revision');

  constructor(
    private readonly cases: CaseActService,
    private readonly files: CaseFileService,
    private readonly records: RevisionRecordService,
    private readonly tracing: TracingEndService,
  ) {}

  /** `not-found` 404, `revision-changed` 412, `senior-required` 403, `case-ended`, `another-person`, `kept-by-referral`, `correction-on-the-way` and `word-of-the-person` 409, `invalid-fields` 422. */
  revise(caller: Caller, of: Omit<OfCase, 'right'>, revising: Revising, body: unknown): Promise<Revised & CaseAnswer> {
    const right = { ...of, right: revising.right };
    const read = (standing: CaseSnapshot, now: Date): ReturnPatch => {
      const reading = new FieldReading();
      const context = patchContext(caller, standing, now);
      const patch = readPatch(reading, body, context, revising.kind === 'add-evidence' ? EVIDENCE_FIELDS : undefined);
      if (reading.problems.length > 0) throw fieldProblems(reading.problems);
      return patch;
    };
    // Whoever is new has the same reference before the lock and under it: it is what the key is kept by.
    const drawn: string[] = [];
    const refAt = (index: number): string => (drawn[index] ??= newId());
    const act = (tx: Tx, standing: CaseSnapshot, now: Date): Promise<Performed<Revised>> =>
      this.change(tx, caller, standing, revising, read(standing, now), now, refAt);
    return this.cases.perform(caller, right, act, (tx, standing, now) =>
      named(tx, caller, standing.returnId, read(standing, now).persons ?? [], refAt),
    );
  }

  /** A change inside the transaction of an act, the return locked. */
  async change(
    tx: Tx,
    caller: Caller,
    standing: CaseSnapshot,
    revising: Revising,
    stated: ReturnPatch,
    now: Date,
    refAt: (index: number) => string = newId,
  ): Promise<Performed<Revised>> {
    // An ended case may go on after all, and visits abroad outlast it.
    if (endOf(standing) !== null && revising.saysNo !== true) {
      throw new Problem('case-ended', 409, 'The case has ended and can no longer be changed.');
    }
    const opened = await this.files.open(tx, standing.returnId);
    if (opened === undefined) throw notFound();
    const retracts = revising.retracts ?? [];
    if (retracts.some((id) => !opened.file.evidence.some(({ evidenceId }) => evidenceId === id))) {
      throw new Problem('not-found', 404, 'This case has no such evidence, or it was already retracted.');
    }
    refuseRetractingKept(opened.file, retracts);
    if (retracts.length > 0) refuseTakingBack(caller, standing, await originsOf(tx, standing.returnId, retracts));
    const today = dayOf(now);
    // Her no on a refused return made no revision. It comes with the next, and is no reason for one.
    const endsTracing = opened.file.addedServices.includes(FAMILY_TRACING) && (await this.tracing.isUnwanted(tx, standing.returnId));
    const isConsent = revising.right === 'return.consent';
    const wished = endsTracing ? { ...stated, wantsTracing: false } : stated;
    const sent = { returnId: standing.returnId, file: opened.file, patch: wished, retracts, today };
    const news = isConsent ? { patch: wished, originals: [], problems: [] } : await newsIn(tx, sent, caller, opened.vault);
    const correction = await correctionIn(tx, { ...sent, patch: news.patch }, caller, now);
    const asked = { ...sent, patch: correction.patch };
    const isOfAuthority = caller.roles.some((role) => AUTHORITY.includes(role));
    const outsider = isOfAuthority ? null : caller.userId;
    const ofChildren = await meantForChildren(tx, asked, outsider);
    const revived = onePerFact([...(await graveAgain(tx, asked)), ...(await warnedOfAgain(tx, asked))]);
    const { patch, problems, next } = revised(asked, correction.file, [...revived, ...ofChildren], refAt);
    refuseChangingKept(asked, next);
    // What was left out as a repetition may be why the rest contradicts the file.
    if (problems.length > 0)
      throw fieldProblems([...problems, ...news.problems.filter((left) => problems.some(({ pointer }) => pointer === left.pointer))]);
    if (next.after.evidence.length > roomFor(next.added))
      throw new Problem(
        'too-much-evidence',
        409,
        'The case has too many evidence records. Retract duplicates and expired ones first. If the person is in danger, stop the return.',
      );
    const before = endsTracing ? { ...next.before, addedServices: withTracing(opened.file.addedServices, false) } : next.before;
    refuseCorrectionOnTheWay(standing, opened, next);
    refuseLeavingSomebodyOut(caller, opened, next, stated);
    const unsaid = revising.isAfterNo === true ? [] : await overruling(tx, { caller, revising, outsider }, asked, next);
    const takenOff = await takeGraveFactsOff(tx, { caller, outsider }, asked, next);
    const repeated = isOfAuthority || isConsent ? [] : await repeatedWarnings(tx, asked, caller.userId, ofChildren);
    const sealsAnew = next.identified.length > 0 || (await this.files.hasNewReason(tx, standing.returnId, opened, patch.placesOfRisk));
    // Also of a paper that does not count now: it may again.
    const isAnyWord = [repeated, patch.happenedAgain, next.added, retracts].some(({ length }) => length > 0);
    const isSame = !sealsAnew && !isAnyWord && !next.overcounted && isSameRecord(before, next.after);
    if (isSame && patch.asked.length === 0 && news.problems.length > 0) throw fieldProblems(news.problems);
    const corrected = correction.entries;
    const recorded = isSame
      ? { result: { persons: personAnswers(next.persons), evidenceIds: [], changed: false } }
      : await this.records.record(
          tx,
          { caller, standing, revising, patch, opened, next, repeated, unsaid, revived, corrected, ...takenOff },
          now,
        );
    if (patch.asked.length > 0) await this.records.recordUnknown(tx, { caller, standing, revising, patch }, isSame);
    return { ...recorded, result: { ...recorded.result, evidenceIds: withOriginals(news, recorded.result.evidenceIds) } };
  }

  /**
   * What somebody who says no changes on record. The word itself stands whatever becomes of that: where a key cannot be had now, or older
   * facts contradict each other, no revision is made (null), and the caller sees to it that no approval stands.
   */
  async changeByRefusal(...change: Parameters<RevisionService['change']>): Promise<readonly object[] | null> {
    try {
      return (await this.change(...change)).alerts ?? [];
    } catch (error) {
      // The transaction itself has failed.
      if (error instanceof QueryFailedError) throw error;
      this.logger.error({ err: error, caseRef: change[2].caseRef }, 'a consent was taken back and the facts could not be changed');
      return null;
    }
  }
}

/**
 * Refuses what overrules somebody without the paper or the rank for it, and answers the warnings of others that the change unsays.
 * `outsider`: her account, whose own warnings are hers to correct; null for the authority, which only writes down those of others.
 */
async function overruling(
  tx: Tx,
  { caller, revising, outsider }: { readonly caller: Caller; readonly revising: Revising; readonly outsider: string | null },
  change: Change,
  next: NextRevision,
): Promise<Statement[]> {
  const { returnId, file, patch, today } = change;
  const warnings = await warningsUnsaid(tx, change, next);
  const isOwnDoubt = warnings.some(({ name, by, was }) => name === 'ageInDoubt' && by === outsider && was !== 'yes');
  if (!isOwnDoubt) refuseMakingAdult(caller, file, next, today);
  refuseMakingAnother(caller, file, next);
  refuseMakingParent(caller, file, next);
  if (outsider !== null) refuseUndisclosing(next);
  await refuseYesAfterNo(tx, returnId, file, patch.facts);
  const unsaid = warnings.filter(({ by }) => by !== outsider);
  // Whoever speaks for the person records her word as she gives it.
  const overruled = outsider !== null && revising.right === 'return.consent' ? [] : overruledWarnings(unsaid, change, next);
  if (overruled.length > 0) throw fieldProblems(overruled);
  return unsaid;
}

/**
 * The change with the warnings that it brings along. Where the file has moved on and contradicts one it is unknown: no paper stays for that.
 * @param corrected the case without the entries that this change marks as errors
 */
function revised(change: Change, corrected: CaseFile, warnings: readonly Statement[], refAt: (index: number) => string) {
  const { file, retracts, today } = change;
  const saying = (statements: readonly Statement[]) => {
    const patch = withConsentTakenBack(statements.length === 0 ? change.patch : withStatements(change, statements), file, today);
    const { problems, next } = nextRevision(corrected, patch, retracts, today, refAt);
    return { patch, problems, next: corrected === file ? next : { ...next, before: contentOf(file) } };
  };
  const warned = saying(warnings);
  if (warned.problems.length === 0 || warnings.length === 0) return warned;
  let standing = warnings.map((one) => ({ ...one, value: 'unknown' }));
  for (const [index, warning] of warnings.entries()) {
    const tried = standing.with(index, warning);
    if (saying(tried).problems.length === 0) standing = tried;
  }
  return saying(standing);
}

/** Persons who may get their key by a change: those whom it says the name of. */
async function named(
  tx: Tx,
  caller: Caller,
  returnId: string,
  stated: readonly PersonInput[],
  refAt: (index: number) => string,
): Promise<string[]> {
  if (stated.every(({ identity }) => identity === undefined)) return [];
  const persons = (await loadCurrentCase(tx, returnId))?.persons ?? [];
  return stated.flatMap((person, index) => {
    if (person.identity === undefined) return [];
    const onFile = personOnFile(persons, person);
    if (onFile === undefined) return [refAt(index)];
    // By another name a senior officer puts somebody else in the place of a person on file.
    return mayDoPart('leave-somebody-out', caller.roles) ? [onFile.personRef, refAt(index)] : [onFile.personRef];
  });
}
