import type { MigrationInterface, QueryRunner } from 'typeorm';

/** An expression over the return `p` that becomes a function: the text of `from` between `after` and `before`. */
interface Part {
  readonly name: string;
  readonly from: string;
  readonly after: string;
  readonly before: string;
  readonly call: string;
}

const ACTS: Part = {
  name: 'standing_acts',
  from: 'case_standing',
  after: 'is_admission_disproved(p.return_id)\n         THEN ',
  before: ' END\n    FROM planned_return p',
  call: 'public.standing_acts(p)',
};

/** A member of the acts that is null while the return has no row in `table`. */
const ofActs = (member: string, next: string, table: string): Part => ({
  name: `standing_of_${table}`,
  from: ACTS.name,
  after: `'${member}', `,
  before: `,\n           '${next}'`,
  call: `CASE WHEN EXISTS (SELECT FROM public.${table} x WHERE x.return_id = p.return_id) THEN public.standing_of_${table}(p) END`,
});

const PARTS = [
  ACTS,
  ofActs('declinedByPerson', 'lastRefusedAt', 'service_choice'),
  ofActs('lifts', 'objections', 'lift'),
  ofActs('objections', 'stops', 'objection'),
  ofActs('departure', 'admissionDisproved', 'departure'),
];

const [BEGINS, ENDS] = ['BEGIN\n  RETURN ', ';\nEND'];
const between = (text: string, after: string, before: string): string =>
  `split_part(split_part(${text}, $text$${after}$text$, 2), $text$${before}$text$, 1)`;

/** STABLE: it reads by the snapshot of the statement of which it was a part. */
const movedOut = ({ name, from, after, before, call }: Part): string => `
DO $move$
DECLARE
  whole CONSTANT text := pg_get_functiondef('${from}'::regproc);
  part CONSTANT text := ${between('whole', after, before)};
BEGIN
  EXECUTE format('CREATE FUNCTION ${name}(p planned_return) RETURNS json LANGUAGE plpgsql STABLE
    SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS %L', '${BEGINS}' || part || '${ENDS}');
  EXECUTE replace(whole, part, '${call}');
END $move$;
REVOKE ALL ON FUNCTION ${name} FROM PUBLIC;`;

const movedBack = ({ name, from, call }: Part): string => `
DO $move$
BEGIN
  EXECUTE replace(pg_get_functiondef('${from}'::regproc), '${call}', ${between(`pg_get_functiondef('${name}'::regproc)`, BEGINS, ENDS)});
END $move$;
DROP FUNCTION ${name};`;

/**
 * PostgreSQL sets up every sub-select of a statement, also those that it will not run, and for most cases that was most of the time of
 * reading how they stand. A function costs nothing until it is called.
 */
export class StandingInParts1781900400000 implements MigrationInterface {
  readonly name = 'StandingInParts1781900400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(PARTS.map(movedOut).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(PARTS.toReversed().map(movedBack).join(''));
  }
}
