-- Proof that the record which owned a key was deleted. It also covers a key that returns with a backup of the key store.
CREATE TABLE released_key (
  key_id uuid NOT NULL,
  CONSTRAINT released_key_pkey PRIMARY KEY (key_id)
);
