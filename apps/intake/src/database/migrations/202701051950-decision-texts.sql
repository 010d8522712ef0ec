-- Each authority's letterhead and remedies texts. They hold no personal data.
CREATE TABLE decision_texts (
  organisation text PRIMARY KEY,
  texts jsonb NOT NULL
);
