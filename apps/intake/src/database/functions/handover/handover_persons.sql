-- Lists the travellers for the lead partner. An identity is included only with consent.
CREATE FUNCTION handover_persons(of_return uuid) RETURNS TABLE ("personRef" uuid, role text, relation text, "ageBand" text, sealed bytea)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT
      n.person_ref, n.role, coded.value ->> 'relation',
      coalesce(coded.value ->> 'ageBand', 'unknown'),
      CASE
        WHEN public.partner_may_know(of_return, n.person_ref) THEN i.sealed
      END
    FROM public.person n
      JOIN public.planned_return p ON p.return_id = n.return_id
      JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
      LEFT JOIN public.person_identity i ON i.person_ref = n.person_ref
      LEFT JOIN LATERAL (
        SELECT e.value, e.at
        FROM jsonb_array_elements(v.persons) WITH ORDINALITY e (value, at)
        WHERE e.value ->> 'personRef' = n.person_ref::text
        LIMIT 1
      ) coded
        ON true
    WHERE n.return_id = of_return
      AND n.left_at IS NULL
      AND (n.role <> 'principal' OR NOT public.has_survivors_abroad(of_return))
      AND is_handed_over(of_return)
    ORDER BY n.role DESC, coded.at, n.person_ref;
END $$;
REVOKE ALL ON FUNCTION handover_persons FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_persons TO intake_acts;
