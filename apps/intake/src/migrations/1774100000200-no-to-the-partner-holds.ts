import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const noFirst = (name: string, of: string) => [name, `${of}.at DESC, ${of}.consent_id DESC`, `${of}.at DESC, ${of}.given`] as const;

const IS_CHILD = `coded.value ->> 'ageBand' IN ('0-11', '12-15', '16-17', 'under-18')`;

/** Function, what it said, what it says now. */
const CHANGES = [
  noFirst('consent_stands', 'c'),
  noFirst('handed_file', 'k'),
  noFirst('handed_persons', 'k'),
  noFirst('is_handed_over', 'k'),
  [
    'handed_persons',
    IS_CHILD,
    `${IS_CHILD} AND NOT EXISTS (
        SELECT FROM public.person gone JOIN public.consent said USING (return_id, person_ref)
         WHERE gone.return_id = of_return AND gone.left_at IS NOT NULL AND gone.added_at < n.added_at
           AND said.code = 'CN-02' AND NOT public.consent_stands(of_return, gone.person_ref, 'CN-02'))`,
  ],
] as const;

/**
 * A no was lost in two ways. Of two words at one instant the one that was typed in last counted, though the facts follow the no. And a child
 * who was entered anew was named to the partner again: whoever came after somebody who said no and is gone may be the same child.
 */
export class NoToThePartnerHolds1774100000200 implements MigrationInterface {
  readonly name = 'NoToThePartnerHolds1774100000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, after]) => inFunction(name, before, after)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, after]) => inFunction(name, after, before)).join(''));
  }
}
