import { Injectable } from '@nestjs/common';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { AccessContext } from '@safeguard/persistence';
import { Clock, dayOf, FieldProblems, newId, Problem } from '@safeguard/platform';
import { countryCode } from '../country/country.service.js';
import { ProfileChangeService } from '../country/profile-change.service.js';
import { checkRegion } from './country-event.service.js';
import type { RegionNoteDto, RegionNoteView } from './region-note.dto.js';
import { insertNote, isAnswered, notesOf, retractNote } from './region-note.queries.js';
import type { StoredNote } from './region-note.queries.js';

const wrongDate = (rule: string, detail: string): FieldProblems => new FieldProblems([{ pointer: '#/dated', rule, detail }]);

/** Notes of analysts on a place (EV-06): they join the evidence of every review for it, and one against it holds every return back (SG-09). */
@Injectable()
export class RegionNoteService {
  constructor(
    private readonly transactions: Transactions,
    private readonly profiles: ProfileChangeService,
    private readonly clock: Clock,
  ) {}

  async list(caller: AccessContext, code: string): Promise<StoredNote[]> {
    const country = countryCode(code);
    return this.transactions.run(caller, (tx) => notesOf(tx, country));
  }

  /** 422 for a warning that would count as answered at once: whoever enters it believes that it holds returns back. */
  async record(caller: AccessContext, code: string, stated: RegionNoteDto): Promise<RegionNoteView> {
    const [country, region] = [countryCode(code), stated.region ?? null];
    checkRegion(country, region);
    const { outcome, dated, summary, source } = stated;
    return this.transactions.answer(caller, async (tx) => {
      const [at, noteId] = [this.clock.now(), newId()];
      if (dated > dayOf(at)) throw wrongDate('day', 'must not be in the future');
      const note = { noteId, country, region, outcome, dated, summary, source };
      await this.profiles.change(tx, [country], { cause: 'note', by: caller }, async () => {
        if (outcome === 'adverse' && (await isAnswered(tx, note)))
          throw wrongDate('warning-answered', 'lies before a favourable note on this place: where the warning still holds, date it today');
        await insertNote(tx, note, caller.userId, at);
      });
      await recordAudit(tx, { action: 'region-note.record', caller, subject: country, detail: { noteId, region, outcome, dated } }, at);
      return { noteId };
    });
  }

  /** What the note had answered stands again, and what was lowered by it is not any more. */
  async retract(caller: AccessContext, code: string, noteId: string, reason: string): Promise<RegionNoteView> {
    const country = countryCode(code);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      await this.profiles.change(tx, [country], { cause: 'note', by: caller }, async () => {
        if (!(await retractNote(tx, { noteId, country }, reason, caller.userId, at)))
          throw new Problem('not-found', 404, 'There is no such note on this country, or it was taken back already.');
      });
      await recordAudit(tx, { action: 'region-note.retract', caller, subject: country, detail: { noteId } }, at);
      return { noteId };
    });
  }
}
