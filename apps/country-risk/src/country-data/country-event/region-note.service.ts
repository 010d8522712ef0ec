import { Injectable } from '@nestjs/common';
import { addDays, dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { countryCode } from '../../country/country.service.js';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { requireSameRequester, SecondAnalystService } from '../../country/second-analyst.service.js';
import { warningsEntered } from './country-event.queries.js';
import { checkRegion, requireWarningsSeen } from './country-event.service.js';
import type { RegionNoteDto, RegionNoteListView, RegionNoteView } from './region-note.dto.js';
import { RegionNote } from './region-note.entity.js';
import { RegionNoteRetraction } from './region-note-retraction.entity.js';
import { requestRetraction, isSuperseded, noteById, notesOf } from './region-note.queries.js';
import type { SignedNote } from './region-note.queries.js';

const NO_END_REQUEST = { endAskedBy: null, endAskedPerson: null, endAskedReason: null, endAskedAt: null };

const wrongDate = (rule: string, detail: string): FieldProblems => invalidField('#/dated', rule, detail);

/**
 * Manages regional assessments (EV-06). They are added to the evidence of every review for that place, and an adverse one blocks every
 * return (SG-09).
 */
@Injectable()
export class RegionNoteService {
  constructor(
    private readonly transactions: Transactions,
    private readonly profiles: ProfileChangeService,
    private readonly secondAnalyst: SecondAnalystService,
    private readonly clock: Clock,
  ) {}

  async list(caller: AccessContext, code: string): Promise<RegionNoteListView> {
    const country = countryCode(code);
    return this.transactions.run(caller, async (tx) => {
      const entered = await warningsEntered(tx, country);
      return { items: await notesOf(tx, country, this.clock.now()), warningsEntered: entered[country] ?? 0 };
    });
  }

  /** Records a note. Rejects an adverse note that would be superseded at once (422), because its author expects it to block returns. */
  async record(caller: Caller, code: string, input: RegionNoteDto): Promise<RegionNoteView> {
    const country = countryCode(code);
    const region = input.region ?? null;
    checkRegion(country, region);
    const { outcome, dated, summary, source } = input;
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const noteId = newId();
      // East of Greenwich it may already be tomorrow, so an adverse note may be dated a day ahead. A favourable note may not, because it
      // would supersede warnings yet to come.
      if (dated > addDays(dayOf(at), outcome === 'adverse' ? 1 : 0)) throw wrongDate('day', 'must not be in the future');
      const note = { noteId, country, region, outcome, dated, summary, source };
      await this.profiles.change(tx, [country], { cause: 'note', by: caller }, async () => {
        if (outcome === 'adverse' && (await isSuperseded(tx, note)))
          throw wrongDate(
            'warning-answered',
            'is before a favourable assessment of this location: if the warning still applies, use today’s date',
          );
        if (outcome === 'favourable') await requireWarningsSeen(tx, country, input.warningsSeen);
        await tx
          .getRepository(RegionNote)
          .insert({ ...note, recordedAt: at, recordedBy: caller.userId, recordedPerson: caller.person ?? null });
      });
      await recordAudit(tx, { action: 'region-note.record', caller, subject: country, detail: { noteId, region, outcome, dated } }, at);
      return { noteId, stands: outcome === 'adverse' };
    });
  }

  /** Records the second analyst's confirmation of a favourable note, which puts it into effect. */
  async confirm(caller: Caller, code: string, noteId: string): Promise<RegionNoteView> {
    const country = countryCode(code);
    const { recorder } = await this.transactions.run(caller, (tx) => requireUnconfirmedNote(tx, country, noteId, this.clock.now()));
    await this.secondAnalyst.require(recorder, caller);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      await this.profiles.change(tx, [country], { cause: 'note', by: caller, proposer: recorder.userId }, async () => {
        await requireUnconfirmedNote(tx, country, noteId, at);
        await tx.getRepository(RegionNote).update({ noteId }, { confirmedAt: at, confirmedBy: caller.userId });
      });
      await recordAudit(tx, { action: 'region-note.confirm', caller, subject: country, detail: { noteId } }, at);
      return { noteId, stands: true };
    });
  }

  /**
   * Retracts a note, which restores the warnings and levels that it had superseded or lowered. Retracting an adverse note unblocks returns,
   * so one analyst requests it and a second completes it.
   */
  async retract(caller: Caller, code: string, noteId: string, reason: string): Promise<RegionNoteView> {
    const country = countryCode(code);
    const at = this.clock.now();
    const { outcome, endAsker } = await this.transactions.run(caller, (tx) => requireNote(tx, country, noteId, at));
    if (endAsker !== null) await this.secondAnalyst.require(endAsker, caller);
    const stands = outcome === 'adverse' && endAsker === null;
    return this.transactions.answer(caller, async (tx) => {
      await this.profiles.change(tx, [country], { cause: 'note', by: caller, proposer: endAsker?.userId, isSafer: true }, async () => {
        requireSameRequester(endAsker?.userId, (await requireNote(tx, country, noteId, at)).endAsker?.userId);
        if (stands) await requestRetraction(tx, noteId, reason, caller, at);
        else await tx.getRepository(RegionNoteRetraction).insert({ noteId, reason, retractedBy: caller.userId, retractedAt: at });
      });
      const action = stands ? 'region-note.ask-retract' : 'region-note.retract';
      await recordAudit(tx, { action, caller, subject: country, detail: { noteId } }, at);
      return { noteId, stands };
    });
  }

  /**
   * Cancels a retraction request. One analyst is enough to keep a warning active. The profile lock serialises this with a concurrent
   * retraction.
   */
  async cancelRetraction(caller: Caller, code: string, noteId: string): Promise<RegionNoteView> {
    const country = countryCode(code);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      let stands = false;
      await this.profiles.change(tx, [country], { cause: 'note', by: caller }, async () => {
        stands = !(await requireNote(tx, country, noteId, at)).waits;
        await tx.getRepository(RegionNote).update({ noteId }, NO_END_REQUEST);
      });
      await recordAudit(tx, { action: 'region-note.keep', caller, subject: country, detail: { noteId } }, at);
      return { noteId, stands };
    });
  }
}

async function requireNote(tx: Tx, country: string, noteId: string, at: Date): Promise<SignedNote> {
  const note = await noteById(tx, country, noteId, at);
  if (note === undefined) throw new Problem('not-found', 404, 'This country has no such regional assessment, or it was already retracted.');
  return note;
}

async function requireUnconfirmedNote(tx: Tx, country: string, noteId: string, at: Date): Promise<SignedNote> {
  const note = await requireNote(tx, country, noteId, at);
  if (!note.waits) throw new Problem('override-stands', 409, 'This regional assessment is already in force.');
  return note;
}
