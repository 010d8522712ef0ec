-- What housing must offer besides a bed. null: nothing.
ALTER TABLE support_request ADD COLUMN shelter_needs text[];
