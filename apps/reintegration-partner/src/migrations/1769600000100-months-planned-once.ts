import type { MigrationInterface, QueryRunner } from 'typeorm';

const HEAD = 'CREATE OR REPLACE FUNCTION begin_months(of_service uuid, first date, last date) RETURNS void';
const BEGIN_MONTHS = `
  INSERT INTO capacity_month (partner_service_id, month, free)
  SELECT of_service, m::date, array_fill(s.places, ARRAY[31])
  FROM partner_service s, generate_series(date_trunc('month', first::timestamp), last::timestamp, interval '1 month') AS m
  WHERE s.partner_service_id = of_service
  ON CONFLICT DO NOTHING`;

/** As a function in SQL it was planned anew for each service of each confirmation, while the counters of the partner were locked. */
export class MonthsPlannedOnce1769600000100 implements MigrationInterface {
  readonly name = 'MonthsPlannedOnce1769600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${HEAD} SET plan_cache_mode = force_generic_plan LANGUAGE plpgsql AS $$ BEGIN ${BEGIN_MONTHS}; END $$`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${HEAD} LANGUAGE sql AS $$ ${BEGIN_MONTHS} $$`);
  }
}
