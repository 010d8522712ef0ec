-- Whether identities exist but the blind index is empty, as after restoring a long-term dump.
-- If so, the index stays locked for the transaction.
CREATE FUNCTION is_index_lost() RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF (SELECT t.xmin <> pg_current_xact_id()::xid FROM public.person_token t LIMIT 1) OR NOT EXISTS (SELECT FROM public.person_identity) THEN
    RETURN false;
  END IF;
  LOCK TABLE public.person_token IN EXCLUSIVE MODE;
  RETURN coalesce((SELECT t.xmin = pg_current_xact_id()::xid FROM public.person_token t LIMIT 1), true);
END $$;
REVOKE ALL ON FUNCTION is_index_lost FROM PUBLIC;
