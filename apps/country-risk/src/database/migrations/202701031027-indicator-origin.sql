-- Whether a value is the publisher's own, transcribed from a copy, or calculated here. Null where nobody stated it.
ALTER TABLE indicator_value
  ADD origin text CONSTRAINT indicator_value_origin CHECK (origin IN ('original', 'transcribed', 'derived'));
