-- Lists the validly declined services for a case snapshot.
CREATE FUNCTION snapshot_declined_services(p planned_return) RETURNS json
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT json_agg(n.service)
    FROM (
      SELECT DISTINCT ON (x.service)
        x.service,
        CASE
          WHEN public.choice_holds(x.return_id, x.revision)
          AND public.may_decline_service(x.return_id, x.service)
          AND public.was_freely_chosen(x.return_id, x.revision, x.chosen_at) THEN x.choice
        END AS choice
      FROM service_choice x
      WHERE x.return_id = p.return_id
        AND (x.choice <> 'declined-after-counselling' OR NOT EXISTS (SELECT FROM act t WHERE t.retracts = x.act_id))
      ORDER BY x.service, x.chosen_at DESC, x.service_choice_id DESC
    ) n
    WHERE n.choice = 'declined-after-counselling'
  );
END $$;
REVOKE ALL ON FUNCTION snapshot_declined_services FROM PUBLIC;
