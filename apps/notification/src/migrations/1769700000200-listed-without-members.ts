import type { MigrationInterface, QueryRunner } from 'typeorm';

const urgentIndex = (also = ''): string => `DROP INDEX alert_audience_urgent;
CREATE INDEX alert_audience_urgent ON alert_audience (tag, raised_at, alert_id) WHERE severity <> 'info' ${also};`;

/**
 * A list of alerts went through all that its groups stand for, and asked of each member who may see it: after an import of 37,000
 * rows a monitor waited nine seconds. Lists now pass over what was raised into a group, and members are counted in an index.
 */
export class ListedWithoutMembers1769700000200 implements MigrationInterface {
  readonly name = 'ListedWithoutMembers1769700000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE alert_audience ADD is_in_group boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN alert_audience.is_in_group IS 'Only ever true of a member of a group. A member without it costs a list time, nothing else.';
UPDATE alert_audience x SET is_in_group = true FROM alert a WHERE a.alert_id = x.alert_id AND a.group_id IS NOT NULL;
CREATE INDEX alert_audience_listed ON alert_audience (tag, raised_at, alert_id) WHERE NOT is_in_group;
${urgentIndex('AND NOT is_in_group')}
CREATE FUNCTION list_by_itself() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  UPDATE public.alert_audience x SET is_in_group = false WHERE x.alert_id = NEW.alert_id;
  RETURN NULL;
END $$;
CREATE TRIGGER alert_left_group AFTER UPDATE OF group_id ON alert
  FOR EACH ROW WHEN (OLD.group_id IS NOT NULL AND NEW.group_id IS NULL) EXECUTE FUNCTION list_by_itself();

CREATE INDEX alert_member_not_closed ON alert (group_id) WHERE group_id IS NOT NULL AND state <> 'closed';
-- Whoever may see a group may see what it stands for: the policy is not asked for each of them.
CREATE FUNCTION members_not_closed(of_group uuid) RETURNS int LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NOT (public.acts_for_the_system() OR EXISTS (
    SELECT FROM public.alert_audience x WHERE x.alert_id = of_group AND x.tag = ANY (public.own_tags()))) THEN RETURN 0; END IF;
  RETURN (SELECT count(*) FROM public.alert m WHERE m.group_id = of_group AND m.state <> 'closed');
END $$;
REVOKE ALL ON FUNCTION list_by_itself, members_not_closed FROM PUBLIC;
GRANT EXECUTE ON FUNCTION members_not_closed TO notification_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP TRIGGER alert_left_group ON alert;
DROP FUNCTION list_by_itself, members_not_closed;
DROP INDEX alert_member_not_closed, alert_audience_listed;
${urgentIndex()}
ALTER TABLE alert_audience DROP is_in_group;`);
  }
}
