import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OF_PARTNER = `('partner-coordinator', 'partner-caseworker', 'leg-contact')`;
/** These may be raised after the erasure too: only by their keys is a repetition known. */
const MAY_COME_LATE = `a.code IN ('AL-15', 'AL-19', 'AL-33')`;
const PARTNER_MUST_ACT = `(a.code = 'AL-15' AND 'handover-over' = ANY (a.reasons) AND a.state <> 'closed' OR a.code IN ('AL-15', 'AL-19') AND a.state = 'open')`;
/** Of a notice or a digest. */
const CASES = `(lower(jsonb_path_query_array(content, 'strict $.**.caseRef')::text)::jsonb)`;

const BEFORE = `DELETE FROM public.alert a WHERE a.case_ref = ANY (refs);
  END IF;`;
const NOW = `${BEFORE}
  IF left_of_case = 'codes' THEN PERFORM public.unlink_alerts(refs); END IF;
  PERFORM public.reduce_deliveries(refs);`;

/**
 * Keys, due times and audiences went on naming the country, hour and partner of a rare erased case, and so did what was sent (ADR 0038).
 * An open alert stays open and is told: else an erasure would silence what a monitor has to hear.
 */
export class NoPlaceInAlerts1781500210000 implements MigrationInterface {
  readonly name = 'NoPlaceInAlerts1781500210000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION unlink_alerts(refs uuid[]) RETURNS void LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  DELETE FROM public.attention_cleared c USING public.alert a WHERE a.case_ref = ANY (refs) AND c.dedupe_key = a.dedupe_key AND NOT ${MAY_COME_LATE};
  UPDATE public.alert a SET acknowledged_by = 'erased', acknowledged_organisation = NULL
   WHERE a.case_ref = ANY (refs) AND NOT ${PARTNER_MUST_ACT} AND a.acknowledged_organisation IN (
     SELECT split_part(x.tag, '@', 2) FROM public.alert_audience x WHERE x.alert_id = a.alert_id AND split_part(x.tag, '@', 1) IN ${OF_PARTNER});
  DELETE FROM public.alert_audience x USING public.alert a
   WHERE a.case_ref = ANY (refs) AND NOT ${PARTNER_MUST_ACT} AND x.alert_id = a.alert_id AND split_part(x.tag, '@', 1) IN ${OF_PARTNER};
  UPDATE public.alert a SET due_at = NULL,
      audience = (SELECT coalesce(jsonb_agg(e), '[]') FROM jsonb_array_elements(a.audience) e WHERE e ->> 'role' NOT IN ${OF_PARTNER})
   WHERE a.case_ref = ANY (refs) AND NOT ${PARTNER_MUST_ACT};
  UPDATE public.alert a SET state = 'closed', closed_at = now(), version = a.version + 1, group_id = NULL
   WHERE a.case_ref = ANY (refs) AND a.state <> 'closed' AND a.audience = '[]';
  UPDATE public.alert a SET dedupe_key = a.code || ':' || a.alert_id WHERE a.case_ref = ANY (refs) AND (a.state = 'closed' OR NOT ${MAY_COME_LATE});
END $$;

CREATE INDEX delivery_of_case ON delivery USING gin (${CASES});
CREATE FUNCTION reduce_deliveries(refs uuid[]) RETURNS void LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  erased CONSTANT text[] := refs;
  nowhere CONSTANT jsonb := '{"country": null, "dueAt": null}';
  to_tell CONSTANT text[] := ARRAY(SELECT a.alert_id FROM public.alert a WHERE a.case_ref = ANY (refs) AND (a.state = 'open' OR ${PARTNER_MUST_ACT}));
  emptied uuid[];
BEGIN
  DELETE FROM public.delivery WHERE ${CASES} ?| erased AND NOT content ? 'items' AND (content ->> 'alertId' = ANY (to_tell)) IS NOT TRUE;
  UPDATE public.delivery SET content = content || nowhere WHERE ${CASES} ?| erased AND NOT content ? 'items';
  -- Last: those above have waited for a digest that was being put together.
  WITH digest AS (
    UPDATE public.delivery SET content = content || (
        SELECT jsonb_build_object('total', (content ->> 'total')::int - count(*) FILTER (WHERE NOT stays),
                 'items', coalesce(jsonb_agg(CASE WHEN is_hers THEN item || nowhere ELSE item END ORDER BY place) FILTER (WHERE stays), '[]'))
          FROM jsonb_array_elements(content -> 'items') WITH ORDINALITY AS i (item, place),
               LATERAL (SELECT (lower(item ->> 'caseRef') = ANY (erased)) IS TRUE AS is_hers) h,
               LATERAL (SELECT NOT is_hers OR (item ->> 'alertId' = ANY (to_tell)) IS TRUE AS stays) s)
     WHERE ${CASES} ?| erased AND content ? 'items' RETURNING delivery_id, content)
  SELECT array_agg(delivery_id) INTO emptied FROM digest WHERE content ->> 'total' = '0';
  DELETE FROM public.delivery WHERE delivery_id = ANY (emptied);
END $$;
REVOKE ALL ON FUNCTION unlink_alerts, reduce_deliveries FROM PUBLIC;
${inFunction('reduce_alerts', BEFORE, NOW)}
SELECT unlink_alerts(ARRAY[case_ref]) FROM erased_case WHERE left_of_case = 'codes';
SELECT reduce_deliveries(ARRAY[case_ref]) FROM erased_case;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('reduce_alerts', NOW, BEFORE)}
DROP FUNCTION unlink_alerts, reduce_deliveries;
DROP INDEX delivery_of_case;`);
  }
}
