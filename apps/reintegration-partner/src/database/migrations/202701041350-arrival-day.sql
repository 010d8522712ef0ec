-- A booking outside the current travel dates is not shown to partners.
ALTER TABLE arrival_hour ADD COLUMN arrives_on date;
COMMENT ON COLUMN arrival_hour.arrives_on IS 'The local day of arrives_at. Null: unknown';
