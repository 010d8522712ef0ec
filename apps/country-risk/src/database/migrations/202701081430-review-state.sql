-- The State whose overlay the review applies. It differs from the input's State if the authority's State was set or corrected later.
-- Null means the input's State.
ALTER TABLE risk_review ADD COLUMN state text;
ALTER TABLE reviewed_return ADD COLUMN state text;
