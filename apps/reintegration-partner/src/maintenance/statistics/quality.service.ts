import { Injectable } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import { queryWholeTables, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';

/** The number of completed commitments that a partner needs before its figures count. */
const MIN_COMMITMENTS = 20;
const DAYS = 730;

/**
 * Computes a partner's track record over two years for the ranking (docs/concepts/support.md#matching). It counts people met in time,
 * follow-ups reported in time and services delivered as confirmed. How people fared does not count, so that taking hard cases does not
 * lower a partner's rank.
 */
@Injectable()
export class QualityService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /**
   * Updates the figures that have changed. Figures that an operator entered for new partners are kept. Returns 0, because one round does
   * all the work.
   */
  async updateScores(): Promise<number> {
    const since = addDaysTo(this.clock.now(), -DAYS);
    await this.transactions.run(SYSTEM, (tx) => queryWholeTables(tx, FIGURES, [since, MIN_COMMITMENTS]));
    return 0;
  }
}

const FIGURES = `
  WITH promise (partner_id, kept) AS (
      SELECT partner_id, CASE WHEN state = 'confirmed' AND warned = 0 THEN 1 ELSE 0 END FROM arrival
      WHERE departed_at >= $1 AND partner_id IS NOT NULL AND (state = 'confirmed' OR warned > 0)
    UNION ALL
      SELECT partner_id, CASE WHEN reported_at <= overdue_at THEN 1 ELSE 0 END FROM follow_up
      WHERE due_at >= $1 AND state IN ('recorded', 'overdue')
    UNION ALL
      SELECT partner_id, CASE s.value ->> 'delivered' WHEN 'yes' THEN 1 WHEN 'partly' THEN 0.5 ELSE 0 END
      FROM follow_up, jsonb_array_elements(CASE jsonb_typeof(report -> 'services') WHEN 'array' THEN report -> 'services' ELSE '[]' END) AS s
      WHERE due_at >= $1 AND state = 'recorded'),
    outcome AS (SELECT partner_id, round(avg(kept), 2)::double precision AS score FROM promise GROUP BY 1 HAVING count(*) >= $2),
    answered AS (
      SELECT k.partner_id, round(percentile_cont(0.5) WITHIN GROUP (ORDER BY extract(epoch FROM k.confirmed_at - o.offered_at) / 3600))::integer AS hours
      FROM confirmation k JOIN offer o ON o.case_ref = k.case_ref AND o.partner_id = k.partner_id AND o.offered_at <= k.confirmed_at
      WHERE k.confirmed_at >= $1 GROUP BY 1 HAVING count(*) >= $2)
  UPDATE partner p SET outcome_score = coalesce(f.score, p.outcome_score), answer_hours = coalesce(f.hours, p.answer_hours)
  FROM (SELECT partner_id, score, hours FROM outcome FULL JOIN answered USING (partner_id)) f
  WHERE p.partner_id = f.partner_id
    AND (coalesce(f.score, p.outcome_score), coalesce(f.hours, p.answer_hours)) IS DISTINCT FROM (p.outcome_score, p.answer_hours)`;
