ALTER TABLE evidence
  ADD COLUMN sealed_text bytea,
  ADD COLUMN measures jsonb;
COMMENT ON COLUMN evidence.sealed_text IS 'A safety plan or senior review that was written in the product, encrypted with the case key';
COMMENT ON COLUMN evidence.measures IS 'The services that a written safety plan expects of partners';
