import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, textIn, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const ONLY_ERASED = `
  IF NOT EXISTS (SELECT FROM public.erasure e WHERE e.return_id = of_return AND e.part = 'file' AND e.contents_erased_at IS NOT NULL) THEN
    RAISE EXCEPTION 'Only an erased file is unlinked' USING ERRCODE = 'check_violation', CONSTRAINT = 'unlinked_once_erased';
  END IF;`;

const TRAVELS = `WHEN 'departed' THEN NOT d.outside`;
/** As `endOf`, which compares whole milliseconds. */
const ENDS = `
      WHEN 'closed' THEN EXISTS (SELECT FROM public.closing x WHERE x.return_id = NEW.return_id AND NOT public.is_retracted(x.return_id, x.act_id)
                                    AND (d.departure_id IS NULL OR d.recorded_at <= x.recorded_at + interval '2 milliseconds'))
      WHEN 'withdrawn' THEN d.departure_id IS NULL
        AND EXISTS (SELECT FROM public.withdrawal x WHERE x.return_id = NEW.return_id AND NOT public.is_retracted(x.return_id, x.act_id))`;

const ANSWERED = 'o.objection_id = ANY (v.answers)';

const CHANGES: readonly (readonly [name: string, Change])[] = [
  ['unlink_case', ['alike int;\nBEGIN', `alike int;\nBEGIN${ONLY_ERASED}`]],
  ['refuse_unjustified_state', [TRAVELS, `${TRAVELS}${ENDS}`]],
  // The state stays as it is when the act behind it is taken back at a prompt.
  ['objection_stands', [ANSWERED, `${ANSWERED} AND public.is_ended(v.return_id)`]],
];

const justifying = (...more: readonly string[]): string => `
CREATE OR REPLACE TRIGGER planned_return_state_justified BEFORE INSERT OR UPDATE ON planned_return FOR EACH ROW
  WHEN (NEW.state IN (${textIn(['approved', 'departed', 'departed-outside', 'arrived', 'in-follow-up', ...more])}))
  EXECUTE FUNCTION refuse_unjustified_state();`;

/** Any role could call a case ended, which opened it to erasure and silenced an upheld objection; the worker could strip a live one. */
export class EndedByAnAct1780800000000 implements MigrationInterface {
  readonly name = 'EndedByAnAct1780800000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, change]) => changed(name, [change])).join('')}${justifying('closed', 'withdrawn')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, change]) => changed(name, undone([change]))).join('')}${justifying()}`);
  }
}
