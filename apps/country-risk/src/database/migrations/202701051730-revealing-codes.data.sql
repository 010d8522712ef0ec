-- Reviews that an earlier release reduced still have their risk factors, which imply the facts that were removed.
UPDATE risk_review SET factors = '{}' WHERE case_ref IN (SELECT case_ref FROM review_input WHERE generalised_at IS NOT NULL);
