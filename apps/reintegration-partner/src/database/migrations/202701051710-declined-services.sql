-- The services that the partner declined while keeping the offer. It may still confirm them.
ALTER TABLE offer ADD COLUMN declined_services text[] NOT NULL DEFAULT '{}';
