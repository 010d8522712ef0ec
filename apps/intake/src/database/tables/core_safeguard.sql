GRANT SELECT ON core_safeguard TO intake_acts, intake_projections, intake_worker;
