ALTER TABLE publisher_upload ADD COLUMN encoding text NOT NULL DEFAULT 'utf-8';
