-- Lists accounts that ended a suspension order covering this return. They may not sign afterwards; an earlier signature stays valid.
CREATE FUNCTION suspension_order_enders(of_return uuid) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT e.ended_by
    FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
      JOIN public.suspension_order o
        ON (o.organisation IS NULL OR o.organisation = p.organisation) AND (o.country IS NULL OR o.country = v.destination_country)
      JOIN public.suspension_order_end e ON e.suspension_order_id = o.suspension_order_id AND e.ended_at >= p.submitted_at
    WHERE p.return_id = of_return
  );
END $$;
REVOKE ALL ON FUNCTION suspension_order_enders FROM PUBLIC;
