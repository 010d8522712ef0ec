GRANT SELECT, INSERT, DELETE ON sent_message TO intake_projections, intake_worker;
