GRANT SELECT ON guard_clock TO intake_acts, intake_projections, intake_worker;
