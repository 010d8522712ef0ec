-- How each source's last applied file was read.
CREATE TABLE import_source (
  organisation text NOT NULL,
  source text NOT NULL,
  reading jsonb NOT NULL,
  PRIMARY KEY (organisation, source)
);

-- Encodings are no longer detected, so a source keeps the one that was last recorded for it.
INSERT INTO import_source (organisation, source, reading)
SELECT DISTINCT ON (organisation, options ->> 'source')
       organisation, options ->> 'source', jsonb_build_object('encoding', options #>> '{layout,encoding}')
  FROM job
 WHERE status IN ('applying', 'done') AND options #>> '{layout,encoding}' IS NOT NULL
 ORDER BY organisation, options ->> 'source', created_at DESC, job_id DESC;
