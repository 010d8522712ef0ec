-- The version that first named a receiver other than the confirming partner, with a reason. null: the journey names none.
ALTER TABLE journey ADD COLUMN other_receiver_since integer;
