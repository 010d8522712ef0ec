-- Returns the reference under which a removed person is on the same return again, or null.
CREATE FUNCTION entered_again(who uuid) RETURNS uuid
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (SELECT FROM public.person gone WHERE gone.person_ref = who AND gone.entered_as IS NOT NULL) THEN
    RETURN (
      SELECT CASE
        WHEN n.left_at IS NULL THEN n.person_ref
        ELSE public.entered_again(n.person_ref)
      END
      FROM public.person gone
        JOIN public.person n ON n.person_ref = gone.entered_as
      WHERE gone.person_ref = who
    );
  END IF;
  RETURN (
    SELECT n.person_ref
    FROM public.person gone
      JOIN public.person_token x ON x.return_id = gone.return_id AND gone.person_ref = x.person_ref
      JOIN public.person_token y ON y.return_id = gone.return_id AND x.token = y.token
      JOIN public.person n ON n.person_ref = y.person_ref AND n.left_at IS NULL
    WHERE gone.person_ref = who AND gone.left_at IS NOT NULL AND (x.identifying AND y.identifying OR n.added_at >= gone.left_at)
    GROUP BY n.person_ref
    ORDER BY bool_or(x.identifying AND y.identifying) DESC, count(*) DESC, n.added_at DESC, n.person_ref
    LIMIT 1
  );
END $$;
REVOKE ALL ON FUNCTION entered_again FROM PUBLIC;
