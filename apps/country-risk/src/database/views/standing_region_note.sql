CREATE VIEW standing_region_note WITH (security_invoker=true) AS
SELECT n.region_note_id, n.country, n.region, n.outcome, n.dated, n.summary, n.source, n.recorded_at, n.recorded_by
FROM region_note n
WHERE NOT EXISTS (SELECT FROM region_note_retraction r WHERE r.region_note_id = n.region_note_id) AND NOT n.waits;
GRANT SELECT ON standing_region_note TO country_risk_app;
