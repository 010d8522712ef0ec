-- Whether the principal died and companions who left with them still need support.
CREATE FUNCTION has_survivors_abroad(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.is_supported_after_closing(of_return, '{death}')
  AND EXISTS (
    SELECT FROM public.person n
    WHERE n.return_id = of_return AND n.role <> 'principal' AND n.left_at IS NULL AND n.erased_at IS NULL
  );
END $$;
REVOKE ALL ON FUNCTION has_survivors_abroad FROM PUBLIC;
