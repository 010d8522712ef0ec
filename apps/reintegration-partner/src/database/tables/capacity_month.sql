ALTER TABLE capacity_month ENABLE ROW LEVEL SECURITY;
CREATE POLICY capacity_month_kept ON capacity_month USING ((SELECT acts_for_the_system()) OR may_edit_service(partner_service_id));
CREATE POLICY capacity_month_seen ON capacity_month FOR SELECT USING ((SELECT acts_for_the_system()) OR sees_service(partner_service_id));

GRANT SELECT, INSERT (partner_service_id, month, free), UPDATE (free, told, changed_in) ON capacity_month TO reintegration_partner_app;
