-- Counts a group's members that are not closed. Anyone who may see the group may see its members.
CREATE FUNCTION members_not_closed(of_group uuid) RETURNS integer
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NOT (
    public.acts_for_the_system()
    OR EXISTS (SELECT FROM public.alert_audience x WHERE x.alert_id = of_group AND x.tag = ANY (public.own_tags()))
  ) THEN
    RETURN 0;
  END IF;
  RETURN (SELECT count(*) FROM public.alert m WHERE m.group_id = of_group AND m.state <> 'closed');
END $$;
REVOKE ALL ON FUNCTION members_not_closed FROM PUBLIC;
GRANT EXECUTE ON FUNCTION members_not_closed TO notification_app;
