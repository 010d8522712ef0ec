-- The facts that only newer evidence or a senior officer may remove, each with its grave values.
-- The TypeScript counterpart is GRAVE_FACTS; a test compares the two.
CREATE FUNCTION grave_facts() RETURNS jsonb
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN '{
    "traffickersAtDestination": ["yes"], "threatsReceived": ["yes"], "familyInvolved": ["yes"], "retrafficked": ["yes"],
    "honourViolenceRisk": ["yes"], "partnerViolenceRisk": ["yes"], "criminalisationRisk": ["yes"],
    "coercionSigns": ["yes"], "realRiskOfHarm": ["yes"],
    "identificationStatus": ["not-started", "indicators-noted", "reasonable-grounds"],
    "identificationChallenge": ["review-pending", "court-pending"],
    "reflectionStatus": ["not-offered", "running"],
    "asylumStatus": ["wishes-to-claim", "pending", "appeal-pending", "protected"],
    "appealStatus": ["time-limit-running", "pending"], "interimMeasure": ["yes"], "returnDecision": ["suspended", "annulled"],
    "seriousIllness": ["yes"], "treatmentAccessible": ["no"], "selfHarmRisk": ["yes"], "pregnancy": ["late", "recent-birth"],
    "travelFitness": ["unfit"],
    "childSituation": ["separated", "unaccompanied"], "bestInterestsOutcome": ["against-return"], "familyAssessment": ["negative"],
    "decisionWeighedChild": ["no"], "receptionVerifiedFirst": ["no"]
  }';
END $$;
REVOKE ALL ON FUNCTION grave_facts FROM PUBLIC;
