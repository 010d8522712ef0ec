import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A version after `j` that serves nobody and says nothing. */
const endsJourney = (version: string, where: string): string => `
  INSERT INTO public.journey (journey_id, version, organisation, sealed, departs_at, arrives_at, cancelled, recorded_by, recorded_at)
    SELECT j.journey_id, ${version}, j.organisation, '\\x01'::bytea || sha256(''), 'epoch', 'epoch', true, 'system', public.guard_now()
      FROM ${where}
    ON CONFLICT DO NOTHING;`;

const HERS = 'j.journey_id IN (SELECT r.journey_id FROM public.journey_return r WHERE r.return_id = of_return)';
const serves = (whom: string): string => `EXISTS (SELECT FROM public.journey_return r WHERE r.journey_id = j.journey_id AND ${whom})`;
const OTHERS = 'r.return_id <> of_return';
const THIS_VERSION = 'r.version = j.version';
const LEAVES_JOURNEYS = 'WITH gone AS (DELETE FROM public.journey_return r';
const ENDS_JOURNEYS = `-- Where the newest version goes with her, an older one must not hold again for those who were taken off.${endsJourney(
  'j.version + 1',
  `public.journey j WHERE ${HERS} AND j.version = public.newest_version(j.journey_id) AND ${serves(THIS_VERSION)}
       AND ${serves(OTHERS)} AND NOT ${serves(`${THIS_VERSION} AND ${OTHERS}`)}`,
)}
  DELETE FROM public.journey j WHERE ${HERS} AND NOT ${serves(`(${THIS_VERSION} OR ${OTHERS})`)};`;

/** The act on the case of who was taken off names the version that is gone. */
const HOLD_AGAIN = `(SELECT (a.payload ->> 'journeyId')::uuid AS journey_id, max((a.payload ->> 'version')::int) AS version FROM act a
        WHERE a.kind = 'change-journey' GROUP BY 1) changed
      JOIN journey j ON j.journey_id = changed.journey_id AND j.version = newest_version(j.journey_id) AND j.version < changed.version`;

const IS_ERASED = `EXISTS (SELECT FROM public.erasure e WHERE e.return_id = o.return_id AND e.part = 'file' AND e.key_destroyed_at IS NOT NULL)`;
const TOGETHER = 'hers.journey_id = own.journey_id AND hers.scheduled_arrival_at = own.scheduled_arrival_at';
const DIVERTED = '-- Where to is sealed';

const CHANGES = [
  ['unlink_case', LEAVES_JOURNEYS, `${ENDS_JOURNEYS}\n  ${LEAVES_JOURNEYS}`],
  [
    'partings_of',
    TOGETHER,
    `${TOGETHER}
                         OR NOT hers.outside AND 'AL-36:without-parent' <> ALL (p.attention) AND ${IS_ERASED}`,
  ],
  [
    'partings_of',
    DIVERTED,
    `RETURN QUERY
  SELECT p.return_id, 'child-stays', NULL::timestamptz
    FROM public.planned_return p JOIN public.planned_return o ON o.party_id = p.party_id
   WHERE p.return_id = ANY (returns) AND 'AL-36:child-stays' = ANY (p.attention) AND ${IS_ERASED}
     AND public.named_parent(o.return_id) = p.case_ref AND public.has_child_here(o.return_id);
  ${DIVERTED}`,
  ],
] as const;

/**
 * An erasure takes the journeys of a file along, which others were judged by: who had been taken off one was on it again, a child on the way
 * was without its parent, and nobody was called any more for a child that had stayed. AL-36 now stays as it stood.
 */
export class ErasedOneOfAFamily1773100000300 implements MigrationInterface {
  readonly name = 'ErasedOneOfAFamily1773100000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}
${endsJourney('changed.version', HOLD_AGAIN)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
