-- Release 0.3.0 destroyed the keys of complaints. Null until the upgrade has checked whether this complaint's texts still open.
ALTER TABLE complaint ADD COLUMN has_lost_text boolean;
ALTER TABLE complaint ALTER COLUMN has_lost_text SET DEFAULT false;
