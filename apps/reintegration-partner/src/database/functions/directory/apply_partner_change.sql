-- Applies a changed e-mail address or account status to work in progress: old links expire, and liaisons take over or step back.
CREATE FUNCTION apply_partner_change() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NEW.contact_email IS DISTINCT FROM OLD.contact_email THEN
    UPDATE public.letter l
    SET expires_at = l.offered_at
    FROM public.offer o
    WHERE o.offer_id = l.offer_id AND o.partner_id = NEW.partner_id;
    DELETE FROM public.capacity_question q WHERE q.partner_id = NEW.partner_id;
  END IF;
  IF NEW.has_account <> OLD.has_account THEN
    UPDATE public.offer o
    SET by_liaison = NOT NEW.has_account
    WHERE o.partner_id = NEW.partner_id AND o.state IN ('open', 'silent', 'confirmed');
    UPDATE public.arrival a SET by_liaison = NOT NEW.has_account WHERE a.partner_id = NEW.partner_id;
    UPDATE public.follow_up f SET by_liaison = NOT NEW.has_account WHERE f.partner_id = NEW.partner_id AND f.state <> 'recorded';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION apply_partner_change FROM PUBLIC;
