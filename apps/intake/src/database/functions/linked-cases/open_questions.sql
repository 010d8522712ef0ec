-- Lists the unanswered matters on a case that its linked cases must review.
-- They are refusals, objections, holds, adverse evidence, failed checks, reported harm, and dangers or places of risk that a linked case
-- omits or denies.
CREATE FUNCTION open_questions(of_return uuid) RETURNS uuid[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT d.act_id
    FROM (
      SELECT x.act_id, x.outcome
      FROM public.decision x
      WHERE x.return_id = of_return
        AND x.outcome = 'refuse'
        AND NOT public.is_approved_after(of_return, x.revision, x.attempt)
        AND NOT public.is_retracted(of_return, x.act_id)
      ORDER BY x.decided_at DESC, x.decision_id DESC
      LIMIT 1
    ) d
    WHERE d.outcome = 'refuse'
    UNION
    SELECT q.act_id
    FROM public.decision d
      JOIN public.planned_return p USING (return_id)
      JOIN public.act q ON q.retracts = d.act_id
    WHERE d.return_id = of_return
      AND p.state IN ('withdrawn', 'closed')
      AND q.payload ->> 'reason' = 'question'
      AND NOT public.is_approved_after(of_return, d.revision, d.attempt)
    UNION
    SELECT a.act_id
    FROM public.planned_return p
      JOIN public.return_revision c USING (return_id, revision)
      JOIN public.act a ON a.return_id = p.return_id
      CROSS JOIN jsonb_array_elements_text(a.payload -> 'happenedAgain') again (fact)
    WHERE p.return_id = of_return
      AND c.facts ->> again.fact = 'yes'
      AND (
        public.is_denied_elsewhere(of_return, again.fact, 'yes')
        OR EXISTS (
          SELECT FROM public.principal_cases(of_return) f
            JOIN public.planned_return o ON o.return_id = f.file_id
          WHERE o.organisation = p.organisation
        )
      )
    UNION
    SELECT (
      SELECT v.act_id
      FROM public.return_revision v
        LEFT JOIN public.return_revision b ON b.return_id = v.return_id AND b.revision = v.revision - 1
      WHERE v.return_id = of_return AND v.facts ->> m.fact = m.value AND b.facts ->> m.fact IS DISTINCT FROM m.value
      ORDER BY v.revision DESC
      LIMIT 1
    )
    FROM public.planned_return p
      JOIN public.return_revision c USING (return_id, revision)
      JOIN (
        VALUES ('childSituation', 'separated'), ('childSituation', 'unaccompanied'), ('recruitedInReturnRegion', 'yes'),
          ('familySupport', 'none'), ('organisedNetwork', 'yes'), ('traffickersAtDestination', 'yes'), ('traffickersCanLocate', 'yes'),
          ('debtOutstanding', 'yes'), ('threatsReceived', 'yes'), ('gaveInformation', 'yes'), ('retrafficked', 'yes'),
          ('boundByOath', 'yes'), ('familyInvolved', 'yes'), ('honourViolenceRisk', 'yes'), ('partnerViolenceRisk', 'yes'),
          ('ostracismRisk', 'yes'), ('stateless', 'yes'), ('familyInHostCountry', 'yes'), ('soleCarerInHost', 'yes'),
          ('seriousIllness', 'yes'), ('treatmentOngoing', 'yes'), ('mentalHealthCondition', 'yes'), ('selfHarmRisk', 'yes'),
          ('substanceDependence', 'yes'), ('disability', 'yes'), ('presenceNeeded', 'yes'), ('exposedGroup', 'yes'),
          ('criminalisationRisk', 'yes'), ('compelledOffences', 'yes'), ('coercionSigns', 'yes'), ('documentMarking', 'yes'),
          ('transitConcern', 'yes'), ('canDecide', 'no'), ('stateProtection', 'no'), ('relocationViable', 'no'), ('safeHousing', 'no'),
          ('networkAtDestination', 'no'), ('shareWithPartner', 'no'), ('shareWithOriginAuthorities', 'no'), ('pregnancy', 'early'),
          ('pregnancy', 'late'), ('pregnancy', 'recent-birth'), ('residenceOption', 'available'), ('residenceOption', 'pending'),
          ('proceedings', 'owed'), ('proceedings', 'investigation'), ('proceedings', 'trial'), ('witnessProtection', 'needed'),
          ('remedyStatus', 'claim-pending'), ('monitoringChoice', 'declined'), ('familySupport', 'hostile'),
          ('familyAssessment', 'negative'), ('realRiskOfHarm', 'yes'), ('identificationStatus', 'indicators-noted'),
          ('identificationStatus', 'reasonable-grounds'), ('reflectionStatus', 'running'), ('asylumStatus', 'wishes-to-claim'),
          ('asylumStatus', 'protected'), ('appealStatus', 'time-limit-running'), ('returnDecision', 'suspended'),
          ('returnDecision', 'annulled'), ('treatmentAccessible', 'no'), ('travelFitness', 'unfit'),
          ('bestInterestsOutcome', 'against-return'), ('isChild', 'yes'), ('interimMeasure', 'yes'), ('appealStatus', 'pending'),
          ('asylumStatus', 'pending'), ('asylumStatus', 'appeal-pending'), ('identificationChallenge', 'review-pending'),
          ('identificationChallenge', 'court-pending'), ('detained', 'yes'), ('entryBan', 'yes')
      ) m (fact, value)
        ON c.facts ->> m.fact = m.value
        AND (m.fact <> 'isChild' OR public.is_adult_elsewhere(of_return))
        AND (
          m.fact NOT IN (
            'childSituation', 'recruitedInReturnRegion', 'organisedNetwork', 'traffickersAtDestination', 'traffickersCanLocate',
            'debtOutstanding', 'threatsReceived', 'gaveInformation', 'retrafficked', 'boundByOath', 'familyInvolved', 'honourViolenceRisk',
            'partnerViolenceRisk', 'ostracismRisk', 'stateless', 'familyInHostCountry', 'soleCarerInHost', 'seriousIllness',
            'treatmentOngoing', 'mentalHealthCondition', 'selfHarmRisk', 'substanceDependence', 'disability', 'presenceNeeded',
            'exposedGroup', 'criminalisationRisk', 'compelledOffences', 'coercionSigns', 'documentMarking', 'transitConcern', 'canDecide',
            'stateProtection', 'relocationViable', 'safeHousing', 'networkAtDestination', 'shareWithPartner', 'shareWithOriginAuthorities',
            'pregnancy', 'residenceOption', 'proceedings', 'witnessProtection', 'remedyStatus', 'monitoringChoice', 'familySupport',
            'familyAssessment', 'detained', 'entryBan'
          )
          OR public.is_denied_elsewhere(of_return, m.fact, c.facts ->> m.fact)
        )
    WHERE p.return_id = of_return
    UNION
    SELECT unnest(public.failed_checks_of_removed_persons(of_return))
    UNION
    SELECT unnest(public.harm_reported(of_return))
    UNION
    SELECT r.act_id
    FROM public.objection_resolution r
      JOIN public.planned_return p USING (return_id)
    WHERE r.return_id = of_return
      AND r.outcome = 'answered'
      AND p.state IN ('withdrawn', 'closed')
      AND (public.active_departure(r.return_id)).departure_id IS NULL
    UNION
    SELECT r.act_id FROM public.unanswered_entry_refusals(of_return, of_return) r
    UNION
    SELECT o.act_id FROM public.objection o WHERE o.return_id = of_return AND public.is_objection_active(o)
    UNION
    SELECT k.act_id
    FROM public.place_of_risk k
    WHERE k.return_id = of_return
      AND k.removed_by IS NULL
      AND EXISTS (
        SELECT FROM public.principal_cases(of_return) f
          JOIN public.planned_return p ON p.return_id = f.file_id
          JOIN public.return_revision v USING (return_id, revision)
        WHERE k.place_id <> ALL (v.excluded_places)
          AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
          AND p.organisation = (SELECT o.organisation FROM public.planned_return o WHERE o.return_id = of_return)
      )
    UNION
    SELECT s.act_id
    FROM public.stop s
    WHERE s.return_id = of_return
      AND s.cause NOT IN ('same-person', 'papers-in-doubt', 'referral')
      AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id))
    UNION
    SELECT c.act_id
    FROM public.recheck c
    WHERE c.return_id = of_return AND c.outcome = 'fails' AND c.recheck_id = ANY (public.failed_checks_awaiting_evidence(of_return))
    UNION
    SELECT e.act_id
    FROM public.evidence e
      CROSS JOIN LATERAL unnest(coalesce(public.persons_concerned(e), ARRAY[NULL::uuid])) w (person)
      LEFT JOIN LATERAL unnest(e.safeguards) named (safeguard) ON true
    WHERE e.return_id = of_return
      AND e.outcome = 'adverse'
      -- An enforced return needs no consent. Its refusal is never answered, and would otherwise hold the whole family.
      AND (
        e.kind <> 'EV-12'
        OR (
          SELECT v.own_wish
          FROM public.return_revision v
            JOIN public.planned_return p USING (return_id, revision)
          WHERE v.return_id = of_return
        )
      )
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
      AND NOT EXISTS (
        SELECT FROM public.evidence n
        WHERE n.return_id = of_return
          AND n.kind = e.kind
          AND n.outcome = 'favourable'
          AND (
            n.issuer_role <> 'partner'
            OR NOT EXISTS (
              SELECT FROM public.stop doubt
              WHERE doubt.return_id = of_return
                AND doubt.cause = 'papers-in-doubt'
                AND NOT EXISTS (
                  SELECT FROM public.stop_end looked
                  WHERE looked.stop_id = doubt.stop_id AND NOT public.is_retracted(of_return, looked.act_id)
                )
            )
          )
          AND n.valid_from > e.valid_from
          AND n.basis <> 'stated'
          AND n.valid_from <= (public.guard_now() AT TIME ZONE 'UTC')::date
          AND (named.safeguard IS NULL OR named.safeguard = ANY (n.safeguards))
          AND public.is_for_place_of(n, e)
          AND NOT public.is_later_only_by_postdating(n, e)
          AND (public.persons_concerned(n) IS NULL OR w.person = ANY (public.persons_concerned(n)))
          AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = n.evidence_id)
      )
  );
END $$;
REVOKE ALL ON FUNCTION open_questions FROM PUBLIC;
