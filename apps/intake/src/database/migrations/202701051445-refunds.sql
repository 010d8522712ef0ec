-- A refund is a negative payment, and a later claim credits it to the authority.
ALTER TABLE reintegration_payment
  DROP CONSTRAINT reintegration_payment_amount,
  ADD CONSTRAINT reintegration_payment_amount CHECK (amount <> 0);
ALTER TABLE reintegration_claim_item
  DROP CONSTRAINT reintegration_claim_item_amount,
  ADD CONSTRAINT reintegration_claim_item_amount CHECK (amount <> 0);

-- What the authority has paid so far of an accepted claim
ALTER TABLE reintegration_claim ADD COLUMN partly_paid bigint NOT NULL DEFAULT 0;
