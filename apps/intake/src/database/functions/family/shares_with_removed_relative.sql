-- Whether the return has a partner or a coming journey in common with a relative who was removed from its family.
CREATE FUNCTION shares_with_removed_relative(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.kept_apart_from(of_return) k
    WHERE k.is_removed
      AND (
        EXISTS (
          SELECT FROM public.support_confirmation own
            JOIN public.support_confirmation other USING (partner_id, status)
          WHERE own.return_id = of_return AND other.return_id = k.other_id AND own.status = 'standing'
        )
        OR EXISTS (
          SELECT FROM public.journey_return r
            JOIN public.journey j USING (journey_id, version)
          WHERE r.return_id = of_return
            AND NOT j.cancelled
            AND j.arrives_at > public.guard_now()
            AND j.version = public.newest_journey_version(j.journey_id)
            AND public.is_booked_alike(k.other_id, j)
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION shares_with_removed_relative FROM PUBLIC;
