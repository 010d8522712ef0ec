import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const pairsOf = (returns: string): string => `INSERT INTO public.person_pair (person_ref, other_ref)
      SELECT DISTINCT least(x.person_ref, y.person_ref), greatest(x.person_ref, y.person_ref) FROM public.person_token x
        JOIN public.person_token y ON y.token = x.token AND y.return_id <> x.return_id AND y.identifying
       WHERE x.return_id = ANY (${returns}) AND x.identifying AND x.token >= 0 ORDER BY 1, 2
      ON CONFLICT DO NOTHING;`;
const ALL_PAIRS = pairsOf('SELECT f.return_id FROM public.earlier_file f WHERE NOT f.by_name');
const ahead = (of: string, added: string): Change => [of, `${added}\n  ${of}`];

const OF_THE_GONE = 'WHERE gone.person_ref = ANY (persons)';
const CHANGES = Object.entries<Change[]>({
  hold_for_earlier_files: [
    ahead(
      'WITH alike AS MATERIALIZED',
      `IF EXISTS (SELECT FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)) THEN
    ${pairsOf('ids')}
  END IF;`,
    ),
  ],
  link_erased: [
    ahead('WITH fresh AS', 'DELETE FROM public.person_pair w WHERE w.person_ref = ANY (erased) OR w.other_ref = ANY (erased);'),
  ],
  link_unreadable: [
    [
      OF_THE_GONE,
      `${OF_THE_GONE} AND NOT EXISTS (
       SELECT FROM public.person a, public.person b, public.person_pair w WHERE a.return_id = gone.return_id AND b.return_id = n.return_id
          AND w.person_ref = least(a.person_ref, b.person_ref) AND w.other_ref = greatest(a.person_ref, b.person_ref))`,
    ],
    ahead(
      'PERFORM public.index_erased_links',
      `INSERT INTO public.erased_link (person_ref, erased_ref)
    SELECT w.person_ref, w.other_ref FROM public.person_pair w WHERE w.other_ref = ANY (persons)
    UNION SELECT w.other_ref, w.person_ref FROM public.person_pair w WHERE w.person_ref = ANY (persons)
    ON CONFLICT DO NOTHING;
  -- A dump from before pairs were kept has none, nor had its migration an index to make them of.
  ${ALL_PAIRS}`,
    ),
  ],
});

/** A dump without the blind index said which files share somebody, not whom: in a family, the no of who was erased since was lost. */
export class WhoIsWhoInADump1779500000000 implements MigrationInterface {
  readonly name = 'WhoIsWhoInADump1779500000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
CREATE TABLE person_pair (
  person_ref uuid CONSTRAINT person_pair_person REFERENCES person ON DELETE CASCADE,
  other_ref uuid CONSTRAINT person_pair_other REFERENCES person ON DELETE CASCADE,
  CONSTRAINT person_pair_once PRIMARY KEY (person_ref, other_ref));
CREATE INDEX person_pair_of_other ON person_pair (other_ref);
COMMENT ON TABLE person_pair IS 'Entries on two files that are taken for one person, until either is erased. Read only where the blind index is made anew';
ALTER TABLE person_pair ENABLE ROW LEVEL SECURITY;
${ALL_PAIRS}
${CHANGES.map(([name, changes]) => changed(name, changes)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, changes]) => changed(name, undone(changes))).join('')}
DROP TABLE person_pair;`);
  }
}
