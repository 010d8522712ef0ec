-- Only release_key() writes this table, and only key_claims() reads it.
ALTER TABLE released_key ENABLE ROW LEVEL SECURITY;
