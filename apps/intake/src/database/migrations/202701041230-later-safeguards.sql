ALTER TABLE core_safeguard ADD COLUMN in_every_rulebook boolean NOT NULL DEFAULT true;
COMMENT ON COLUMN core_safeguard.in_every_rulebook IS 'False if a released rulebook lacks it: reviews under that rulebook stay complete';
