import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ERASES = 'UPDATE public.person n SET erased_at = at';
const FINDS = 'RETURN (SELECT n.person_ref FROM public.person gone';
const CHANGES = [
  ['erase_contents', ERASES, `${ERASES}, entered_as = CASE WHEN e.part = 'person' THEN public.entered_again(n.person_ref) END`],
  [
    'entered_again',
    FINDS,
    `IF EXISTS (SELECT FROM public.person gone WHERE gone.person_ref = who AND gone.entered_as IS NOT NULL) THEN
    RETURN (SELECT CASE WHEN n.left_at IS NULL THEN n.person_ref ELSE public.entered_again(n.person_ref) END
              FROM public.person gone JOIN public.person n ON n.person_ref = gone.entered_as WHERE gone.person_ref = who);
  END IF;
  ${FINDS}`,
  ],
] as const;

/** Who was taken off a return and entered again was known by her search tokens alone: erasing the first entry ended her no (SG-23). */
export class NoOutlastsErasure1773000000400 implements MigrationInterface {
  readonly name = 'NoOutlastsErasure1773000000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE person ADD entered_as uuid CONSTRAINT person_entered_as REFERENCES person;
CREATE INDEX person_entered_again ON person (entered_as) WHERE entered_as IS NOT NULL;
COMMENT ON COLUMN person.entered_as IS 'As whom she was on the same return again when this entry of hers was erased';
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
ALTER TABLE person DROP entered_as;`);
  }
}
