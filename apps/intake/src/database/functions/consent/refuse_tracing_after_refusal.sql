-- Applies the rule of refuse_consent_after_refusal() to family tracing (SV-15).
CREATE FUNCTION refuse_tracing_after_refusal() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  who CONSTANT text := current_setting('app.user_id', true);
BEGIN
  IF EXISTS (
    SELECT FROM public.case_access a
    WHERE a.return_id = NEW.return_id
      AND a.role IN ('representative', 'guardian', 'counsellor')
      AND a.ended_at IS NULL
      AND a.user_id = who
      AND public.app_has_role(a.role)
  ) THEN
    RETURN NEW;
  END IF;
  IF EXISTS (
    SELECT FROM public.tracing_refusals(NEW.return_id) n
      JOIN public.act t ON t.act_id = n.said_in
    WHERE n.is_no
      AND (
        public.app_has_role('senior-officer')
        AND NOT public.signatory_accounts(NEW.return_id, who) && public.signatory_accounts(NEW.return_id, t.recorded_by)
        AND NOT EXISTS (
          SELECT FROM public.case_access a
          WHERE a.return_id = NEW.return_id
            AND a.role IN ('representative', 'guardian', 'counsellor')
            AND (a.ended_at IS NULL OR a.ended_at >= n.said_at)
        )
      ) IS NOT TRUE
  ) THEN
    RAISE EXCEPTION 'The person said no: only who speaks for them says yes'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'consent_word_of_the_person';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_tracing_after_refusal FROM PUBLIC;
