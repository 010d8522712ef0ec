-- Lists the accounts that count as one signatory with this account on a case: the same person's other accounts, the responsible officer and
-- their deputies.
CREATE FUNCTION signatory_accounts(of_return uuid, account text) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.signatory_accounts(of_return, account, public.guard_now());
END $$;
REVOKE ALL ON FUNCTION signatory_accounts(uuid, text) FROM PUBLIC;

CREATE FUNCTION signatory_accounts(of_return uuid, account text, at timestamptz) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  person CONSTANT text[] := public.accounts_of_person(account);
  deputies text[];
  officers text[];
  stand_ins text[] := '{}';
BEGIN
  deputies := ARRAY(
    SELECT DISTINCT d.assignee
    FROM public.assignment d
    WHERE d.return_id = of_return
      AND d.kind = 'deputy'
      AND d.assigned_at <= at
      AND (d.starts_on IS NULL OR d.starts_on <= (at AT TIME ZONE 'UTC' + interval '14 hours')::date)
  );
  IF cardinality(deputies) = 0 THEN
    RETURN person;
  END IF;
  officers := ARRAY(
    SELECT o.assignee FROM public.assignment o WHERE o.return_id = of_return AND o.kind = 'officer'
    UNION
    SELECT a.recorded_by
    FROM public.act a
    WHERE a.return_id = of_return
      AND a.kind = 'submit'
      AND NOT EXISTS (
        SELECT FROM public.assignment o
        WHERE o.return_id = of_return
          AND o.kind = 'officer'
          AND o.assigned_at <= (SELECT min(d.assigned_at) FROM public.assignment d WHERE d.return_id = of_return AND d.kind = 'deputy')
      )
  );
  IF person && (officers || deputies) THEN
    stand_ins := deputies;
  END IF;
  IF person && deputies THEN
    stand_ins := stand_ins || officers;
  END IF;
  RETURN person || ARRAY(SELECT unnest(public.accounts_of_person(s.account)) FROM unnest(stand_ins) s (account));
END $$;
REVOKE ALL ON FUNCTION signatory_accounts(uuid, text, timestamptz) FROM PUBLIC;
