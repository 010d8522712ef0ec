-- Stores which open questions a review of a linked case covers, and refuses the review if they differ from those shown.
CREATE FUNCTION stamp_reviewed_questions() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.questions := (
    SELECT public.open_questions(
      CASE
        WHEN NEW.return_id = f.return_id THEN f.earlier_id
        ELSE f.return_id
      END
    ) || public.questions_for_linked_case(
      CASE
        WHEN NEW.return_id = f.return_id THEN f.earlier_id
        ELSE f.return_id
      END, NEW.return_id
    )
    FROM public.earlier_file f
    WHERE f.file_ref = NEW.file_ref
  );
  IF NEW.shown IS DISTINCT FROM public.questions_digest(NEW.questions) THEN
    RAISE EXCEPTION 'What is open on that file is not what was looked at'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'earlier_file_review_as_shown';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION stamp_reviewed_questions FROM PUBLIC;
