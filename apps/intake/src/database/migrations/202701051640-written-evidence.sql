ALTER TABLE evidence ADD COLUMN is_written boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN evidence.is_written IS 'The document was written in the product, which holds its text';
