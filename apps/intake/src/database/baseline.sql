-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE party (
  party_id uuid PRIMARY KEY,
  organisation text NOT NULL,
  kind text NOT NULL CONSTRAINT party_kind CHECK (kind IN ('family', 'companions')),
  created_at timestamptz NOT NULL
);

CREATE TABLE planned_return (
  return_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL CONSTRAINT planned_return_case_ref UNIQUE,
  organisation text NOT NULL CONSTRAINT planned_return_organisation CHECK (length(organisation) >= 1 AND length(organisation) <= 64),
  party_id uuid CONSTRAINT planned_return_party REFERENCES party (party_id),
  revision integer NOT NULL CONSTRAINT planned_return_revision CHECK (revision >= 0),
  event_version integer NOT NULL DEFAULT 0,
  guard_version bigint NOT NULL DEFAULT 0,
  state text NOT NULL CONSTRAINT planned_return_state CHECK (state IN ('draft', 'closed', 'withdrawn', 'in-follow-up', 'arrived',
    'departed', 'departed-outside', 'refused', 'suspended', 'approved', 'under-review', 'blocked', 'awaiting-support',
    'ready-for-decision')),
  state_reasons text[] NOT NULL DEFAULT '{}'::text[],
  state_as_of timestamptz NOT NULL,
  state_since timestamptz NOT NULL,
  next_change_at timestamptz,
  announced_state text,
  attention text[] NOT NULL DEFAULT '{}'::text[],
  registered_at timestamptz NOT NULL,
  submitted_at timestamptz,
  responsible_officer text,
  deputy text,
  deputy_from date,
  deputy_until date,
  team text,
  due_at timestamptz,
  turn_of text NOT NULL DEFAULT 'officer',
  turn_about text,
  joined_at timestamptz,
  former_parties uuid[],
  CONSTRAINT planned_return_draft CHECK ((submitted_at IS NULL) = (state = 'draft') AND (submitted_at IS NULL) = (revision = 0))
)
WITH (fillfactor = 40);
-- After a first import all returns have one state, which would mislead the planner.
ALTER TABLE planned_return ALTER state SET (n_distinct = 14);
CREATE INDEX planned_return_list ON planned_return (organisation, state, return_id);
CREATE INDEX planned_return_due ON planned_return (next_change_at) WHERE next_change_at IS NOT NULL;
CREATE INDEX planned_return_party_members ON planned_return (party_id) WHERE party_id IS NOT NULL;
CREATE INDEX planned_return_newest ON planned_return (organisation, return_id);
CREATE INDEX planned_return_retention ON planned_return (organisation, state_since) WHERE state = 'closed';
CREATE INDEX planned_return_second_signature ON planned_return (organisation, coalesce(next_change_at, 'infinity'::timestamptz), return_id)
  WHERE 'T-06' = ANY (state_reasons);
CREATE INDEX planned_return_short_reference ON planned_return ("right"(case_ref::text, 8));
CREATE INDEX planned_return_worklist ON planned_return (organisation, state, turn_of, ( CASE
  WHEN due_at IS NULL THEN 'infinity'::timestamptz ELSE due_at END), return_id);
CREATE INDEX planned_return_own_turn ON planned_return (organisation, responsible_officer, state, ( CASE
  WHEN due_at IS NULL THEN 'infinity'::timestamptz ELSE due_at END), return_id) WHERE turn_of = 'officer';
CREATE INDEX planned_return_deputy_turn ON planned_return (organisation, deputy, state, ( CASE
  WHEN due_at IS NULL THEN 'infinity'::timestamptz ELSE due_at END), return_id) WHERE turn_of = 'officer' AND deputy IS NOT NULL;
CREATE INDEX planned_return_due_travelling ON planned_return (next_change_at)
  WHERE state IN ('approved', 'suspended', 'departed', 'departed-outside');
COMMENT ON COLUMN planned_return.guard_version IS
  'Raised by whatever may open a safeguard, so that a concurrent approval collides with it (ruling 19)';
COMMENT ON COLUMN planned_return.announced_state IS
  'The state last told to others: the guard may suspend without being able to send messages, the next derivation announces it';
COMMENT ON COLUMN planned_return.attention IS 'Keys of the derived alerts that stand raised (AL-xx or AL-xx:subject)';
COMMENT ON COLUMN planned_return.turn_about IS 'What officers, senior or not, have to do; null where it is the turn of others';
COMMENT ON COLUMN planned_return.former_parties IS 'The families it was taken out of. No role may update it: untie_family() does';

CREATE TABLE act (
  act_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT act_return REFERENCES planned_return (return_id),
  kind text NOT NULL CONSTRAINT act_kind CHECK (kind ~ '^[a-z][a-z0-9-]{1,39}$'),
  whose text NOT NULL,
  on_behalf_of text,
  recorded_by text NOT NULL,
  organisation text NOT NULL,
  channel text NOT NULL CONSTRAINT act_channel CHECK (channel IN ('account', 'link', 'phone', 'paper', 'in-person', 'api')),
  happened_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  payload jsonb NOT NULL DEFAULT '{}'::jsonb,
  retracts uuid,
  text_mark text,
  sealed bytea CONSTRAINT act_sealed CHECK (get_byte(sealed, 0) = 1 AND octet_length(sealed) > 29),
  CONSTRAINT act_of_return UNIQUE (return_id, act_id),
  CONSTRAINT act_retracts_own_case FOREIGN KEY (return_id, retracts) REFERENCES act (return_id, act_id),
  CONSTRAINT act_retraction CHECK ((kind = 'retract') = (retracts IS NOT NULL))
);
CREATE UNIQUE INDEX act_retracted_once ON act (retracts) WHERE retracts IS NOT NULL;
CREATE INDEX act_recorded ON act USING brin (recorded_at);
COMMENT ON COLUMN act.whose IS 'Role whose act it is, or person; recorded_by is the account, organisation the account''s';
COMMENT ON COLUMN act.text_mark IS 'Keyed digest of reasons of some length: shows that the same was written in another case, not what';
COMMENT ON COLUMN act.sealed IS 'What was written in it, sealed with the key of the case; null: nothing, or erased with the person';

CREATE TABLE return_revision (
  return_id uuid NOT NULL CONSTRAINT return_revision_return REFERENCES planned_return (return_id),
  revision integer NOT NULL CONSTRAINT return_revision_number CHECK (revision >= 1),
  facts jsonb NOT NULL,
  persons jsonb NOT NULL,
  destination_country text,
  destination_region text,
  window_earliest date,
  window_latest date,
  own_wish boolean NOT NULL GENERATED ALWAYS AS (coalesce(facts ->> 'returnBasis', '') IN ('voluntary', 'assisted-voluntary')) STORED,
  added_services text[] NOT NULL DEFAULT '{}'::text[],
  excluded_places text[] NOT NULL DEFAULT '{}'::text[],
  additive boolean NOT NULL DEFAULT false,
  answers uuid[] NOT NULL DEFAULT '{}'::uuid[],
  evidence_ends jsonb NOT NULL DEFAULT '{}'::jsonb,
  recorded_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  salt text,
  CONSTRAINT return_revision_once PRIMARY KEY (return_id, revision),
  CONSTRAINT return_revision_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT return_revision_window CHECK ((window_earliest IS NULL) = (window_latest IS NULL) AND window_earliest <= window_latest)
);
CREATE INDEX return_revision_travel ON return_revision (destination_country, window_latest);
COMMENT ON COLUMN return_revision.facts IS 'Classes B to D that may travel; disclosures kept in intake are in return_disclosure';
COMMENT ON COLUMN return_revision.answers IS
  'Upheld objections that the revision claimed to answer; counts for cases that ended before 1768000004100, and is written no more';
COMMENT ON COLUMN return_revision.evidence_ends IS
  'Per kind with favourable evidence: the last day of the longest valid record, null = until changed';

CREATE TABLE evidence (
  return_id uuid NOT NULL,
  evidence_id uuid NOT NULL,
  revision integer NOT NULL,
  kind text NOT NULL CONSTRAINT evidence_kind CHECK (kind ~ '^EV-[0-9]{2}$'),
  outcome text NOT NULL CONSTRAINT evidence_outcome CHECK (outcome IN ('favourable', 'adverse')),
  basis text NOT NULL CONSTRAINT evidence_basis CHECK (basis IN ('issued', 'shown', 'stated')),
  issuer_role text NOT NULL,
  issuer text,
  issuer_user text,
  valid_from date NOT NULL,
  valid_until date,
  safeguards text[],
  persons uuid[],
  document text,
  act_id uuid NOT NULL,
  issuer_mark text,
  issuer_partner_id uuid,
  CONSTRAINT evidence_once PRIMARY KEY (return_id, evidence_id),
  CONSTRAINT evidence_revision FOREIGN KEY (return_id, revision) REFERENCES return_revision (return_id, revision),
  CONSTRAINT evidence_validity CHECK (valid_until >= valid_from),
  CONSTRAINT evidence_issuer_partner CHECK (issuer_partner_id IS NULL OR issuer_role = 'partner')
);
CREATE INDEX evidence_of_partner ON evidence (issuer_partner_id) WHERE issuer_partner_id IS NOT NULL;
COMMENT ON COLUMN evidence.issuer IS 'Body and register number, in words';
COMMENT ON COLUMN evidence.issuer_user IS 'Account of the issuer, where basis is issued: separation of duties reads it';
COMMENT ON COLUMN evidence.document IS 'What the paper is called, sealed with the key of the case';
COMMENT ON COLUMN evidence.issuer_mark IS 'Keyed commitment to who issued it: shows that it is the same body or person, not which';

CREATE TABLE evidence_retraction (
  return_id uuid NOT NULL,
  evidence_id uuid NOT NULL,
  revision integer NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT evidence_retraction_once PRIMARY KEY (return_id, evidence_id),
  CONSTRAINT evidence_retraction_evidence FOREIGN KEY (return_id, evidence_id) REFERENCES evidence (return_id, evidence_id),
  CONSTRAINT evidence_retraction_revision FOREIGN KEY (return_id, revision) REFERENCES return_revision (return_id, revision),
  CONSTRAINT evidence_retraction_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);

CREATE TABLE external_reference (
  organisation text NOT NULL,
  system text NOT NULL CONSTRAINT external_reference_system CHECK (length(system) >= 1 AND length(system) <= 64),
  number text NOT NULL CONSTRAINT external_reference_number CHECK (length(number) >= 1 AND length(number) <= 120),
  return_id uuid NOT NULL CONSTRAINT external_reference_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  person_ref uuid,
  row_digest text,
  CONSTRAINT external_reference_once PRIMARY KEY (organisation, system, number)
);
CREATE INDEX external_reference_of_return ON external_reference (return_id);
CREATE INDEX external_reference_find ON external_reference (organisation, lower(number) text_pattern_ops);
COMMENT ON COLUMN external_reference.row_digest IS 'Keyed digest of the row that was imported under this number';

CREATE TABLE assignment (
  assignment_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  kind text NOT NULL CONSTRAINT assignment_kind CHECK (kind IN ('officer', 'deputy', 'team', 'authority')),
  assignee text,
  starts_on date,
  ends_on date,
  assigned_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT assignment_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX assignment_of_return ON assignment (return_id);

CREATE TABLE case_access (
  return_id uuid NOT NULL CONSTRAINT case_access_return REFERENCES planned_return (return_id),
  user_id text NOT NULL,
  role text NOT NULL CONSTRAINT case_access_role CHECK (role IN ('representative', 'guardian', 'counsellor', 'identifier')),
  granted_at timestamptz NOT NULL,
  granted_by text NOT NULL,
  ended_at timestamptz,
  last_ended_at timestamptz,
  CONSTRAINT case_access_once PRIMARY KEY (return_id, user_id, role)
);
CREATE INDEX case_access_of_user ON case_access (user_id) WHERE ended_at IS NULL;
COMMENT ON TABLE case_access IS 'Outsiders and the cases they were invited to: row-level security and T-08 read it';
COMMENT ON COLUMN case_access.last_ended_at IS
  'Of one who was let in again: that revives no telling, and shortens no time that was promised since';

CREATE TABLE person (
  person_ref uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT person_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  role text NOT NULL CONSTRAINT person_role CHECK (role IN ('principal', 'accompanying')),
  added_at timestamptz NOT NULL,
  left_at timestamptz,
  erased_at timestamptz,
  entered_as uuid CONSTRAINT person_entered_as REFERENCES person (person_ref)
);
CREATE INDEX person_left ON person (left_at) WHERE left_at IS NOT NULL AND erased_at IS NULL;
CREATE UNIQUE INDEX person_one_principal ON person (return_id) WHERE role = 'principal' AND left_at IS NULL;
CREATE INDEX person_entered_again ON person (entered_as) WHERE entered_as IS NOT NULL;
CREATE UNIQUE INDEX person_of_return ON person (return_id, person_ref);
COMMENT ON COLUMN person.left_at IS 'Taken off the return; never comes back under this reference';
COMMENT ON COLUMN person.erased_at IS 'The key of this person is destroyed, or about to be';
COMMENT ON COLUMN person.entered_as IS 'As whom she was on the same return again when this entry of hers was erased';

CREATE TABLE person_identity (
  person_ref uuid PRIMARY KEY CONSTRAINT person_identity_person REFERENCES person (person_ref) ON DELETE CASCADE,
  return_id uuid NOT NULL,
  sealed bytea NOT NULL,
  changed_at timestamptz NOT NULL,
  former_tokens bytea[] NOT NULL DEFAULT '{}'::bytea[],
  first_names bytea,
  former_numbers bytea
);
CREATE INDEX person_identity_of_return ON person_identity (return_id);
COMMENT ON COLUMN person_identity.former_tokens IS
  'Tokens of what was corrected since, sealed with the key of the person: they go on finding after a restore too';
COMMENT ON COLUMN person_identity.first_names IS
  'What she was first called on this file, where that was corrected since; sealed with the key of the person';
COMMENT ON COLUMN person_identity.former_numbers IS
  'Numbers and documents that corrections took off this file; sealed with the key of the person';

CREATE TABLE case_key (
  return_id uuid PRIMARY KEY CONSTRAINT case_key_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  created_at timestamptz NOT NULL
);
COMMENT ON TABLE case_key IS 'Cases of which something is sealed; their keys are in the key store, another database';

CREATE TABLE return_disclosure (
  return_id uuid NOT NULL,
  revision integer NOT NULL,
  sealed bytea NOT NULL,
  CONSTRAINT return_disclosure_once PRIMARY KEY (return_id, revision),
  CONSTRAINT return_disclosure_revision FOREIGN KEY (return_id, revision) REFERENCES return_revision (return_id, revision)
);
COMMENT ON TABLE return_disclosure IS 'F-PR-04 and F-PR-05: never leave intake; others learn only exposedGroup';

CREATE TABLE place_of_risk (
  place_of_risk_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT place_of_risk_return REFERENCES planned_return (return_id),
  place_id text NOT NULL,
  sealed bytea,
  recorded_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  removed_by uuid
);
CREATE INDEX place_of_risk_of_return ON place_of_risk (return_id);

CREATE TABLE consent (
  consent_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT consent_return REFERENCES planned_return (return_id),
  person_ref uuid NOT NULL CONSTRAINT consent_person REFERENCES person (person_ref),
  code text NOT NULL CONSTRAINT consent_code CHECK (code ~ '^CN-0[1-7]$'),
  given boolean NOT NULL,
  text_version text,
  language text,
  at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  vouched boolean,
  checked_against bytea[],
  CONSTRAINT consent_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX consent_of_return ON consent (return_id, code, at DESC);
CREATE INDEX consent_of_person ON consent (person_ref);
COMMENT ON TABLE consent IS 'The newest row per person and code counts; a withdrawal is a row with given = false';
COMMENT ON COLUMN consent.vouched IS 'Of a yes, set by the database: recorded by who speaks for the person';
COMMENT ON COLUMN consent.checked_against IS
  'Of a yes that is not vouched, set by the database: marks of the noes that its senior officer might end';

CREATE TABLE draft (
  return_id uuid PRIMARY KEY CONSTRAINT draft_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  sealed bytea NOT NULL,
  touched_at timestamptz NOT NULL,
  touched_by text NOT NULL,
  key_id uuid NOT NULL
);
CREATE INDEX draft_idle ON draft (touched_at);
CREATE UNIQUE INDEX draft_key ON draft (key_id);
COMMENT ON COLUMN draft.key_id IS 'Names its key in the key store';

CREATE TABLE job (
  job_id uuid PRIMARY KEY,
  organisation text NOT NULL,
  created_by text NOT NULL,
  kind text NOT NULL,
  status text NOT NULL CONSTRAINT job_status CHECK (status IN ('queued', 'reading', 'previewed', 'applying', 'done', 'failed',
    'cancelled')),
  file_digest text,
  options jsonb NOT NULL DEFAULT '{}'::jsonb,
  read_count integer NOT NULL DEFAULT 0,
  accepted_count integer NOT NULL DEFAULT 0,
  refused_count integer NOT NULL DEFAULT 0,
  applied_count integer NOT NULL DEFAULT 0,
  known_count integer NOT NULL DEFAULT 0,
  failure text,
  leased_until timestamptz,
  created_at timestamptz NOT NULL,
  changed_at timestamptz NOT NULL,
  waits_for text,
  waits_since timestamptz,
  CONSTRAINT job_waits CHECK ((waits_for IS NULL) = (waits_since IS NULL))
);
CREATE INDEX job_list ON job (organisation, job_id);
CREATE INDEX job_unfinished ON job (leased_until) WHERE status IN ('queued', 'reading', 'applying');
CREATE UNIQUE INDEX job_once_per_key ON job (organisation, created_by, (options ->> 'idempotencyKey'));

CREATE TABLE job_row (
  job_id uuid NOT NULL CONSTRAINT job_row_job REFERENCES job (job_id) ON DELETE CASCADE,
  row_number integer NOT NULL,
  sealed bytea,
  return_id uuid,
  system text NOT NULL CONSTRAINT job_row_system CHECK (length(system) >= 1 AND length(system) <= 64),
  number text NOT NULL CONSTRAINT job_row_reference CHECK (length(number) >= 1 AND length(number) <= 120),
  CONSTRAINT job_row_once PRIMARY KEY (job_id, row_number),
  CONSTRAINT job_row_once_per_number UNIQUE (job_id, system, number)
);
CREATE INDEX job_row_waiting ON job_row (job_id, row_number) WHERE sealed IS NOT NULL;
COMMENT ON TABLE job_row IS 'Accepted rows of a previewed import, sealed; emptied as they are applied';
COMMENT ON COLUMN job_row.number IS
  'The authority''s own file number, or a keyed digest of the row and which of its equals it is: the external reference that makes re-sending harmless';

CREATE TABLE job_refusal (
  job_id uuid NOT NULL CONSTRAINT job_refusal_job REFERENCES job (job_id) ON DELETE CASCADE,
  row_number integer NOT NULL,
  ordinal integer NOT NULL,
  "column" text NOT NULL,
  rule text NOT NULL,
  detail text NOT NULL,
  CONSTRAINT job_refusal_once PRIMARY KEY (job_id, row_number, ordinal)
);

CREATE TABLE decision (
  decision_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  revision integer NOT NULL,
  attempt integer NOT NULL CONSTRAINT decision_attempt CHECK (attempt >= 1),
  step text NOT NULL CONSTRAINT decision_step CHECK (step IN ('first', 'second')),
  outcome text NOT NULL CONSTRAINT decision_outcome CHECK (outcome IN ('approve', 'refuse')),
  decided_by text NOT NULL,
  decided_role text NOT NULL CONSTRAINT decision_role CHECK (decided_role IN ('officer', 'senior-officer')),
  answers jsonb NOT NULL DEFAULT '[]'::jsonb,
  review_id uuid,
  outcome_digest text,
  decided_at timestamptz NOT NULL,
  signed_in bigint,
  act_id uuid NOT NULL,
  CONSTRAINT decision_once_per_step UNIQUE (return_id, revision, attempt, step),
  CONSTRAINT decision_revision FOREIGN KEY (return_id, revision) REFERENCES return_revision (return_id, revision),
  CONSTRAINT decision_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT decision_for_outcome CHECK (outcome = 'refuse' OR review_id IS NOT NULL AND outcome_digest IS NOT NULL)
);
COMMENT ON COLUMN decision.answers IS
  '[{code, text}]: advisory safeguards and counted factors; the text is a keyed digest of the words, which are in act.sealed';
COMMENT ON COLUMN decision.decided_at IS 'Set by the guard for approvals: nobody dates a signature';
COMMENT ON COLUMN decision.signed_in IS
  'Transaction of the signature, set by the guard: an approval leaves with its last signature and not later';

CREATE TABLE approval (
  approval_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  seq integer NOT NULL,
  kind text NOT NULL CONSTRAINT approval_kind CHECK (kind IN ('decided', 'carried', 'reconfirmed')),
  revision integer NOT NULL,
  decision_revision integer NOT NULL,
  attempt integer NOT NULL,
  review_id uuid NOT NULL,
  outcome_digest text NOT NULL,
  level text NOT NULL CONSTRAINT approval_level CHECK (level IN ('standard', 'elevated', 'high', 'critical')),
  child boolean NOT NULL,
  required_services text[] NOT NULL,
  continues uuid CONSTRAINT approval_continues REFERENCES approval (approval_id),
  confirmed_by text,
  confirmed_role text CONSTRAINT approval_confirmed_role CHECK (confirmed_role IN ('officer', 'senior-officer')),
  granted_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  act_id uuid,
  CONSTRAINT approval_seq UNIQUE (return_id, seq),
  CONSTRAINT approval_of_return UNIQUE (return_id, approval_id),
  CONSTRAINT approval_revision FOREIGN KEY (return_id, revision) REFERENCES return_revision (return_id, revision),
  CONSTRAINT approval_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT approval_of_kind CHECK ((kind = 'decided') = (continues IS NULL) AND (kind = 'carried') = (act_id IS NULL)
    AND (kind = 'reconfirmed') = (confirmed_by IS NOT NULL) AND (confirmed_by IS NULL) = (confirmed_role IS NULL))
);
CREATE UNIQUE INDEX approval_once_per_attempt ON approval (return_id, decision_revision, attempt) WHERE kind = 'decided';
CREATE INDEX approval_continued ON approval (continues) WHERE continues IS NOT NULL;
COMMENT ON TABLE approval IS
  'The newest row (seq) counts, unless approval_suspension names it. seq, granted_at, level, child, decision_revision, required_services are set by the guard';

CREATE TABLE approval_suspension (
  approval_id uuid NOT NULL,
  return_id uuid NOT NULL,
  causes text[] NOT NULL,
  suspended_at timestamptz NOT NULL,
  CONSTRAINT approval_suspension_once PRIMARY KEY (return_id, approval_id),
  CONSTRAINT approval_suspension_approval FOREIGN KEY (return_id, approval_id) REFERENCES approval (return_id, approval_id)
);
CREATE INDEX approval_suspension_of_approval ON approval_suspension (approval_id);

CREATE TABLE lift (
  lift_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  revision integer NOT NULL,
  safeguard text NOT NULL,
  signed_by text NOT NULL,
  signed_role text NOT NULL CONSTRAINT lift_role CHECK (signed_role = 'senior-officer'),
  counselling uuid[] NOT NULL DEFAULT '{}'::uuid[],
  signed_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT lift_once_per_person UNIQUE (return_id, revision, safeguard, signed_by),
  CONSTRAINT lift_revision FOREIGN KEY (return_id, revision) REFERENCES return_revision (return_id, revision),
  CONSTRAINT lift_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);

CREATE TABLE notified (
  notified_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  decision_revision integer NOT NULL,
  attempt integer NOT NULL,
  told text[] NOT NULL CONSTRAINT notified_told CHECK (told <@ ARRAY['person', 'representative', 'guardian'] AND cardinality(told) > 0),
  told_at timestamptz NOT NULL,
  language text NOT NULL,
  understood boolean NOT NULL,
  copy_handed_over boolean NOT NULL,
  act_id uuid NOT NULL,
  last_day date NOT NULL,
  last_day_ends_at timestamptz NOT NULL,
  CONSTRAINT notified_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX notified_of_return ON notified (return_id);
COMMENT ON COLUMN notified.last_day IS 'The last day to object, as it was promised; where the authority was';

CREATE TABLE objection (
  objection_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  revision integer NOT NULL,
  lodged_by text NOT NULL,
  lodged_role text NOT NULL,
  organisation text NOT NULL,
  lodged_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT objection_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX objection_of_return ON objection (return_id);

CREATE TABLE objection_resolution (
  objection_resolution_id uuid PRIMARY KEY,
  objection_id uuid NOT NULL CONSTRAINT objection_resolution_objection REFERENCES objection (objection_id),
  return_id uuid NOT NULL,
  revision integer NOT NULL,
  outcome text NOT NULL CONSTRAINT objection_resolution_outcome CHECK (outcome IN ('upheld', 'partly-upheld', 'dismissed', 'answered')),
  resolved_by text NOT NULL,
  resolved_role text NOT NULL CONSTRAINT objection_resolution_role CHECK (resolved_role = 'senior-officer'),
  resolved_at timestamptz NOT NULL,
  act_id uuid NOT NULL CONSTRAINT objection_resolution_once UNIQUE,
  about text[] NOT NULL DEFAULT '{}'::text[] CONSTRAINT objection_resolution_about CHECK (cardinality(about) <= 20),
  CONSTRAINT objection_resolution_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX objection_resolution_of_return ON objection_resolution (return_id);
CREATE INDEX objection_resolution_of_objection ON objection_resolution (objection_id);
COMMENT ON COLUMN objection_resolution.about IS 'Of one that was upheld: facts, or parts of the record, whose change can answer it';

CREATE TABLE stop (
  stop_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  stopped_by text NOT NULL,
  stopped_role text NOT NULL,
  cause text NOT NULL DEFAULT 'stop' CONSTRAINT stop_cause CHECK (cause IN ('stop', 'person-missing', 'same-person', 'papers-in-doubt',
    'not-safe')),
  stopped_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT stop_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX stop_of_return ON stop (return_id);
CREATE UNIQUE INDEX stop_in_case ON stop (stop_id, return_id);

CREATE TABLE stop_end (
  stop_end_id uuid PRIMARY KEY,
  stop_id uuid NOT NULL CONSTRAINT stop_end_stop REFERENCES stop (stop_id),
  return_id uuid NOT NULL,
  ended_by text NOT NULL,
  ended_role text NOT NULL CONSTRAINT stop_end_role CHECK (ended_role = 'senior-officer'),
  ended_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT stop_end_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX stop_end_of_return ON stop_end (return_id);
CREATE INDEX stop_end_of_stop ON stop_end (stop_id);

CREATE TABLE suspension_order (
  suspension_order_id uuid PRIMARY KEY,
  organisation text,
  country text,
  scope text NOT NULL GENERATED ALWAYS AS ( CASE WHEN country IS NULL THEN 'authority' ELSE 'destination' END) STORED,
  source text NOT NULL CONSTRAINT suspension_order_source CHECK (source IN ('authority', 'court', 'monitor')),
  ordered_by text NOT NULL,
  ordered_role text NOT NULL CONSTRAINT suspension_order_role CHECK (ordered_role IN ('senior-officer', 'monitor')),
  ordered_organisation text NOT NULL,
  document text,
  reasons text NOT NULL CONSTRAINT suspension_order_reasons CHECK (length(reasons) >= 20),
  ordered_at timestamptz NOT NULL,
  CONSTRAINT suspension_order_target CHECK (organisation IS NOT NULL OR country IS NOT NULL),
  CONSTRAINT suspension_order_of_court CHECK (source <> 'court' OR document IS NOT NULL)
);
CREATE INDEX suspension_order_by_time ON suspension_order (ordered_at, suspension_order_id);
COMMENT ON COLUMN suspension_order.organisation IS 'null: every authority; country null: every destination';
COMMENT ON COLUMN suspension_order.document IS 'Sealed with the key store';
COMMENT ON COLUMN suspension_order.reasons IS 'Sealed with the key store';

CREATE TABLE suspension_order_end (
  suspension_order_id uuid CONSTRAINT suspension_order_end_once PRIMARY KEY CONSTRAINT suspension_order_end_order
    REFERENCES suspension_order (suspension_order_id),
  ended_by text NOT NULL,
  document text,
  reasons text NOT NULL CONSTRAINT suspension_order_end_reasons CHECK (length(reasons) >= 20),
  ended_at timestamptz NOT NULL
);

CREATE TABLE recheck (
  recheck_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  kind text NOT NULL CONSTRAINT recheck_kind CHECK (kind IN ('consent', 'fitness', 'litigation', 'papers-and-plan', 'interpreter-paid',
    'medicine-for-30-days', 'escort-to-arrival-point')),
  outcome text NOT NULL CONSTRAINT recheck_outcome CHECK (outcome IN ('holds', 'fails')),
  person_ref uuid,
  checked_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT recheck_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX recheck_of_return ON recheck (return_id);

CREATE TABLE service_choice (
  service_choice_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  service text NOT NULL CONSTRAINT service_choice_service CHECK (service ~ '^SV-[0-9]{2}$'),
  choice text NOT NULL CONSTRAINT service_choice_choice CHECK (choice IN ('accepted', 'declined-after-counselling', 'undecided')),
  chosen_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  revision integer NOT NULL DEFAULT 1,
  CONSTRAINT service_choice_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX service_choice_of_return ON service_choice (return_id);
COMMENT ON TABLE service_choice IS 'The newest row per service counts (domain reference 8.2, Meaning)';

CREATE TABLE journey (
  journey_id uuid NOT NULL,
  version integer NOT NULL,
  organisation text NOT NULL,
  departs_at timestamptz NOT NULL,
  arrives_at timestamptz NOT NULL,
  cancelled boolean NOT NULL DEFAULT false,
  recorded_by text NOT NULL,
  recorded_at timestamptz NOT NULL,
  sealed bytea NOT NULL CONSTRAINT journey_sealed CHECK (get_byte(sealed, 0) = 1 AND octet_length(sealed) > 29),
  countries text[],
  region text,
  first_day date,
  last_day date,
  unchanged_since timestamptz,
  stops text[],
  contacts_since timestamptz,
  CONSTRAINT journey_once PRIMARY KEY (journey_id, version),
  CONSTRAINT journey_no_show_once_left CHECK (unchanged_since IS NULL OR departs_at <= recorded_at)
);
COMMENT ON TABLE journey IS 'The highest version counts; a journey belongs to no revision and moves inside the window freely';
COMMENT ON COLUMN journey.sealed IS 'Its legs: places, hours, who receives the person';
COMMENT ON COLUMN journey.countries IS 'Of departure, and where each leg ends; null: planned before it was asked, and nobody leaves on it';
COMMENT ON COLUMN journey.region IS 'Where it ends, if it is said';
COMMENT ON COLUMN journey.first_day IS 'Local day of the first departure; last_day of the last arrival';
COMMENT ON COLUMN journey.unchanged_since IS 'Of a version that only leaves out a no-show: when the journey was last planned or changed';
COMMENT ON COLUMN journey.stops IS 'Where each leg but the last ends: the region, or else the country; null: planned before it was kept';
COMMENT ON COLUMN journey.contacts_since IS 'Of a version that does not state who meets them: when that was last stated';

CREATE TABLE journey_return (
  journey_id uuid NOT NULL,
  version integer NOT NULL,
  return_id uuid NOT NULL CONSTRAINT journey_return_return REFERENCES planned_return (return_id),
  sealed_key bytea NOT NULL,
  CONSTRAINT journey_return_once PRIMARY KEY (journey_id, version, return_id),
  CONSTRAINT journey_return_journey FOREIGN KEY (journey_id, version) REFERENCES journey (journey_id, version)
);
CREATE INDEX journey_return_of_return ON journey_return (return_id);
COMMENT ON COLUMN journey_return.sealed_key IS 'What opens journey.sealed, sealed with the key of the case';

CREATE TABLE departure (
  departure_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  outside boolean NOT NULL,
  revision integer NOT NULL,
  approval_id uuid CONSTRAINT departure_approval REFERENCES approval (approval_id),
  journey_id uuid,
  departed_at timestamptz NOT NULL,
  scheduled_arrival_at timestamptz,
  left_by text,
  known_through text,
  recorded_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT departure_of_return UNIQUE (return_id, departure_id),
  CONSTRAINT departure_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT departure_cleared_or_outside CHECK (outside = (approval_id IS NULL))
);
CREATE INDEX departure_of_approval ON departure (approval_id) WHERE approval_id IS NOT NULL;

CREATE TABLE departure_event (
  departure_event_id uuid PRIMARY KEY,
  departure_id uuid NOT NULL,
  return_id uuid NOT NULL,
  kind text NOT NULL CONSTRAINT departure_event_kind CHECK (kind IN ('aborted', 'turned-back', 'entry-refused', 'diverted')),
  at timestamptz NOT NULL,
  scheduled_arrival_at timestamptz,
  act_id uuid NOT NULL,
  CONSTRAINT departure_event_departure FOREIGN KEY (return_id, departure_id) REFERENCES departure (return_id, departure_id),
  CONSTRAINT departure_event_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX departure_event_of_departure ON departure_event (return_id, departure_id);

CREATE TABLE family_separation (
  family_separation_id uuid PRIMARY KEY,
  party_id uuid NOT NULL CONSTRAINT family_separation_party REFERENCES party (party_id),
  return_id uuid NOT NULL,
  decided_by text NOT NULL,
  decided_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  guardian_heard boolean NOT NULL DEFAULT false,
  parent_case_ref uuid,
  separates boolean NOT NULL DEFAULT true,
  CONSTRAINT family_separation_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT family_separation_says_something CHECK (separates OR parent_case_ref IS NOT NULL)
);
CREATE INDEX family_separation_of_return ON family_separation (return_id);
CREATE INDEX family_separation_of_party ON family_separation (party_id);
COMMENT ON COLUMN family_separation.separates IS 'false: the parent is named, and nobody is parted';

CREATE TABLE withdrawal (
  withdrawal_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  by text NOT NULL CONSTRAINT withdrawal_by CHECK (by IN ('authority', 'person')),
  withdrawn_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT withdrawal_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX withdrawal_of_return ON withdrawal (return_id);

CREATE TABLE closing (
  closing_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  reason text NOT NULL,
  attempts jsonb NOT NULL DEFAULT '[]'::jsonb,
  closed_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT closing_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX closing_of_return ON closing (return_id);
CREATE INDEX closing_recorded ON closing (recorded_at);

CREATE TABLE core_safeguard (
  code text PRIMARY KEY,
  effect text NOT NULL,
  lift text NOT NULL
);
COMMENT ON TABLE core_safeguard IS 'Domain reference 5.3: each of them must be listed by a review exactly once, with at least this effect';

CREATE TABLE risk_review (
  review_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT risk_review_return REFERENCES planned_return (return_id),
  version integer NOT NULL,
  revision integer NOT NULL,
  as_of timestamptz NOT NULL,
  valid_until timestamptz NOT NULL,
  profile_version bigint NOT NULL,
  rulebook_digest text NOT NULL,
  outcome_digest text NOT NULL,
  destination_level text NOT NULL CONSTRAINT risk_review_destination_level
    CHECK (destination_level IN ('low', 'moderate', 'high', 'extreme', 'unknown')),
  individual_level text NOT NULL CONSTRAINT risk_review_individual_level CHECK (individual_level IN ('low', 'moderate', 'high', 'extreme')),
  overall_level text NOT NULL CONSTRAINT risk_review_overall_level CHECK (overall_level IN ('standard', 'elevated', 'high', 'critical')),
  factors text[] NOT NULL,
  child boolean NOT NULL,
  safeguards jsonb NOT NULL,
  received_at timestamptz NOT NULL,
  CONSTRAINT risk_review_version UNIQUE (return_id, version)
);
COMMENT ON COLUMN risk_review.safeguards IS
  '{ "na": [code], "met": [code], "open": [{code, effect, standing}], "residual": [{code, effect, residual}] }: every safeguard of the rulebook once';

CREATE TABLE support_request (
  return_id uuid NOT NULL CONSTRAINT support_request_return REFERENCES planned_return (return_id),
  revision integer NOT NULL,
  version integer NOT NULL,
  support_request_id uuid NOT NULL,
  country text,
  region text,
  window_earliest date,
  window_latest date,
  services text[] NOT NULL,
  reasons jsonb NOT NULL,
  partners_asked integer NOT NULL,
  received_at timestamptz NOT NULL,
  CONSTRAINT support_request_once PRIMARY KEY (return_id, revision)
);

CREATE TABLE support_confirmation (
  confirmation_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT support_confirmation_return REFERENCES planned_return (return_id),
  version integer NOT NULL,
  status text NOT NULL CONSTRAINT support_confirmation_status CHECK (status IN ('standing', 'lapsed', 'withdrawn')),
  support_request_id uuid NOT NULL,
  revision integer,
  partner_id uuid NOT NULL,
  organisation text,
  services text[] NOT NULL,
  covers_from date,
  covers_to date,
  country text,
  region text,
  valid_until timestamptz,
  lead boolean NOT NULL,
  ended_at timestamptz,
  end_reason text,
  received_at timestamptz NOT NULL,
  accepted_arrival_at timestamptz,
  stands_since timestamptz,
  site_id uuid,
  conditional boolean NOT NULL DEFAULT false,
  authority_conditions text[] NOT NULL DEFAULT '{}'::text[] CONSTRAINT support_confirmation_conditions
    CHECK (authority_conditions <@ ARRAY['interpreter-paid', 'medicine-for-30-days', 'escort-to-arrival-point']),
  by_liaison boolean,
  hour_heard_at timestamptz,
  CONSTRAINT support_confirmation_standing CHECK (status <> 'standing' OR organisation IS NOT NULL AND covers_from IS NOT NULL
    AND covers_to IS NOT NULL AND country IS NOT NULL AND valid_until IS NOT NULL AND revision IS NOT NULL)
);
CREATE INDEX support_confirmation_of_return ON support_confirmation (return_id);
COMMENT ON TABLE support_confirmation IS
  'An end seen before its confirmation leaves a row too: a tombstone that the late confirmation does not raise';
COMMENT ON COLUMN support_confirmation.accepted_arrival_at IS
  'The changed hour of arrival at which the partner has said that it will be there';
COMMENT ON COLUMN support_confirmation.stands_since IS
  'When it was first heard here as a promise: received_at moves with every version. Null where it stood before this was kept';
COMMENT ON COLUMN support_confirmation.site_id IS
  'Tells one place to live from another, and not where it is. Null where it houses nobody, or was first heard without one';
COMMENT ON COLUMN support_confirmation.conditional IS
  'Given on conditions. Of one heard before this column, only the live answer before a departure knows';
COMMENT ON COLUMN support_confirmation.authority_conditions IS 'What the authority has to meet for this promise: each is a kind of recheck';
COMMENT ON COLUMN support_confirmation.by_liaison IS 'The partner has no account, and hears through a liaison; null: it was not said';
COMMENT ON COLUMN support_confirmation.hour_heard_at IS
  'Since when accepted_arrival_at is known here; null for what was accepted before this was kept';

CREATE TABLE support_decline (
  support_request_id uuid NOT NULL,
  partner_id uuid NOT NULL,
  return_id uuid NOT NULL CONSTRAINT support_decline_return REFERENCES planned_return (return_id),
  revision integer NOT NULL,
  version integer NOT NULL,
  services text[] NOT NULL,
  reason text NOT NULL CONSTRAINT support_decline_reason CHECK (reason IN ('capacity', 'competence', 'conflict-of-interest', 'safety',
    'funding', 'other')),
  received_at timestamptz NOT NULL,
  CONSTRAINT support_decline_once PRIMARY KEY (return_id, support_request_id, partner_id)
);

CREATE TABLE arrival_event (
  return_id uuid NOT NULL CONSTRAINT arrival_event_return REFERENCES planned_return (return_id),
  version integer NOT NULL,
  kind text NOT NULL CONSTRAINT arrival_event_kind CHECK (kind IN ('confirmed', 'missed', 'follow-up', 'follow-up-overdue', 'concern')),
  partner_id uuid,
  at timestamptz NOT NULL,
  detail jsonb NOT NULL,
  received_at timestamptz NOT NULL,
  CONSTRAINT arrival_event_once PRIMARY KEY (return_id, version)
);
CREATE INDEX arrival_event_stopped ON arrival_event (at) WHERE kind = 'follow-up' AND detail @> '{"stopped": true}'::jsonb;

CREATE TABLE guard_clock (
  one boolean DEFAULT true PRIMARY KEY CONSTRAINT guard_clock_one CHECK (one),
  "offset" interval NOT NULL DEFAULT '00:00:00'::interval
);
COMMENT ON TABLE guard_clock IS
  'The guard''s time is the server''s plus this; only the owner may write it, and only tests have a reason to';

CREATE TABLE fact_hint (
  return_id uuid NOT NULL CONSTRAINT fact_hint_return REFERENCES planned_return (return_id),
  fact text NOT NULL,
  says text NOT NULL CONSTRAINT fact_hint_says CHECK (length(says) <= 80),
  source_column text NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT fact_hint_once PRIMARY KEY (return_id, fact, says, source_column)
);
COMMENT ON TABLE fact_hint IS
  'What an imported row says that is no finding: the fact stays unknown until somebody asks (domain reference 4.1)';

CREATE TABLE account (
  user_id text PRIMARY KEY,
  organisation text NOT NULL,
  grade text CONSTRAINT account_grade CHECK (grade IN ('officer', 'senior-officer')),
  seen_at timestamptz NOT NULL,
  sealed_name bytea
);
COMMENT ON TABLE account IS 'Accounts that have signed in here, with the weightiest grade they had last: a deputy is of the same one';

CREATE TABLE account_person (
  user_id text NOT NULL,
  person text NOT NULL CONSTRAINT account_person_source CHECK (person ~ '^(claim|link):'),
  recorded_by text NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT account_person_once PRIMARY KEY (user_id, person)
);
CREATE INDEX account_person_accounts ON account_person (person);
COMMENT ON TABLE account_person IS
  'Who is behind an account, as its issuer (claim:) or the operator (link:) says. Never taken back by the application';

CREATE TABLE person_token (
  token bigint NOT NULL,
  return_id uuid NOT NULL CONSTRAINT person_token_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  person_ref uuid NOT NULL,
  identifying boolean NOT NULL,
  undated boolean NOT NULL DEFAULT false,
  CONSTRAINT person_token_once PRIMARY KEY (token, person_ref)
);
CREATE INDEX person_token_of_return ON person_token (return_id);
CREATE INDEX person_token_undated ON person_token (token) WHERE undated;
COMMENT ON TABLE person_token IS
  'Blind index: truncated keyed digests of compounds (ruling 20). Only added to, until the person is erased: a name corrected later still leads to the file';
COMMENT ON COLUMN person_token.identifying IS 'Names with the year of birth, or a number: whoever shares one is taken for the same person';
COMMENT ON COLUMN person_token.undated IS 'A name whose bearer has no year of birth on record: whoever shares it may be the same person';

CREATE TABLE earlier_file (
  file_ref uuid DEFAULT gen_random_uuid() PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT earlier_file_return REFERENCES planned_return (return_id),
  earlier_id uuid NOT NULL,
  found_at timestamptz NOT NULL,
  by_name boolean NOT NULL DEFAULT false,
  CONSTRAINT earlier_file_once UNIQUE (return_id, earlier_id)
);
CREATE INDEX earlier_file_of_earlier ON earlier_file (earlier_id);
COMMENT ON COLUMN earlier_file.earlier_id IS
  'No foreign key: a registration must not wait for the lock of another authority''s case. Submitted returns are never deleted';
COMMENT ON COLUMN earlier_file.by_name IS
  'Linked by a name alone: holds a return by what speaks against the person, and never by being there';

CREATE TABLE earlier_file_review (
  file_ref uuid NOT NULL CONSTRAINT earlier_file_review_file REFERENCES earlier_file (file_ref) ON DELETE CASCADE,
  return_id uuid NOT NULL,
  outcome text NOT NULL CONSTRAINT earlier_file_review_outcome CHECK (outcome IN ('open', 'refused', 'suspended')),
  reviewed_by text NOT NULL,
  reviewed_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  questions uuid[] NOT NULL DEFAULT '{}'::uuid[],
  shown text,
  CONSTRAINT earlier_file_review_once PRIMARY KEY (file_ref, act_id),
  CONSTRAINT earlier_file_review_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX earlier_file_review_of_return ON earlier_file_review (return_id);
COMMENT ON COLUMN earlier_file_review.questions IS
  'What stood open on the earlier file when it was looked at, by the acts that raised it: what comes later is looked at anew';
COMMENT ON COLUMN earlier_file_review.shown IS
  'Mark of what stood open when the file was shown to whoever looked; null: recorded before it was asked';

CREATE TABLE erasure (
  erasure_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT erasure_return REFERENCES planned_return (return_id),
  part text NOT NULL,
  cause text NOT NULL CONSTRAINT erasure_cause CHECK (cause IN ('closing', 'retention', 'request')),
  asked_by text NOT NULL,
  asked_at timestamptz NOT NULL,
  commitment text,
  contents_erased_at timestamptz,
  key_destroyed_at timestamptz,
  confirmed_by text,
  confirmed_at timestamptz,
  person_ref uuid CONSTRAINT erasure_person REFERENCES person (person_ref),
  is_key_back boolean NOT NULL DEFAULT false,
  CONSTRAINT erasure_confirmed_after CHECK (confirmed_at IS NULL OR key_destroyed_at IS NOT NULL),
  CONSTRAINT erasure_part CHECK (part IN ('disclosures', 'reports', 'person', 'file') AND (part = 'person') = (person_ref IS NOT NULL))
);
CREATE INDEX erasure_unfinished ON erasure (asked_at) WHERE key_destroyed_at IS NULL;
CREATE INDEX erasure_of_person ON erasure (person_ref) WHERE person_ref IS NOT NULL;
CREATE UNIQUE INDEX erasure_once ON erasure (return_id, part, coalesce(person_ref, return_id)) WHERE (part IN ('file', 'person'))
  OR key_destroyed_at IS NULL;
CREATE INDEX erasure_of_return ON erasure (return_id, part);
CREATE INDEX erasure_by_time ON erasure (asked_at, erasure_id);
COMMENT ON COLUMN erasure.commitment IS
  'Digest of the destroyed key: should it ever turn up, it is known to be the one. null: there was none, or nobody could open it';
COMMENT ON COLUMN erasure.is_key_back IS
  'The destroyed key is in the key store again. key_destroyed_at stays: without it, what was sealed since would be erased';

CREATE TABLE emergency_access (
  emergency_access_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  user_id text NOT NULL,
  role text NOT NULL,
  opened_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT emergency_access_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT emergency_access_short CHECK (expires_at > opened_at AND expires_at <= (opened_at + '04:00:00'::interval))
);
CREATE INDEX emergency_access_of_return ON emergency_access (return_id, user_id);
CREATE INDEX emergency_access_lately ON emergency_access (opened_at);

CREATE TABLE stored_file (
  file_id uuid PRIMARY KEY,
  received_by text NOT NULL,
  state text NOT NULL CONSTRAINT stored_file_state CHECK (state IN ('receiving', 'not-scanned', 'clean', 'refused', 'erased')),
  media_type text,
  bytes integer,
  content_mark text,
  received_at timestamptz NOT NULL,
  CONSTRAINT stored_file_whole CHECK (state IN ('receiving', 'refused') OR media_type IS NOT NULL AND bytes > 0
    AND content_mark IS NOT NULL)
);
CREATE INDEX stored_file_abandoned ON stored_file (received_at) WHERE state = 'receiving';
CREATE INDEX stored_file_same ON stored_file (content_mark) WHERE content_mark IS NOT NULL;
COMMENT ON COLUMN stored_file.content_mark IS
  'Keyed commitment to the plain content: the same file on many cases shows, its content does not';

CREATE TABLE evidence_file (
  return_id uuid NOT NULL CONSTRAINT evidence_file_return REFERENCES planned_return (return_id),
  file_id uuid NOT NULL CONSTRAINT evidence_file_file REFERENCES stored_file (file_id),
  filed_at timestamptz NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT evidence_file_once PRIMARY KEY (return_id, file_id),
  CONSTRAINT evidence_file_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
CREATE INDEX evidence_file_of_file ON evidence_file (file_id);

CREATE TABLE evidence_file_key (
  return_id uuid NOT NULL,
  file_id uuid NOT NULL,
  sealed bytea NOT NULL,
  is_report boolean NOT NULL DEFAULT false,
  is_apart boolean NOT NULL DEFAULT false,
  CONSTRAINT evidence_file_key_once PRIMARY KEY (return_id, file_id),
  CONSTRAINT evidence_file_key_file FOREIGN KEY (return_id, file_id) REFERENCES evidence_file (return_id, file_id)
);
CREATE INDEX evidence_file_key_of_file ON evidence_file_key (file_id);
CREATE INDEX evidence_file_key_reports ON evidence_file_key (return_id) WHERE is_report;
COMMENT ON TABLE evidence_file_key IS 'Key and name of a file, sealed with the key of the case';
COMMENT ON COLUMN evidence_file_key.is_report IS 'A health report, also when it became one after it was filed';
COMMENT ON COLUMN evidence_file_key.is_apart IS 'Sealed with the key of health reports; else with that of the file';

CREATE TABLE evidence_document (
  return_id uuid NOT NULL,
  evidence_id uuid NOT NULL,
  file_id uuid NOT NULL,
  act_id uuid NOT NULL,
  CONSTRAINT evidence_document_once PRIMARY KEY (return_id, evidence_id, file_id),
  CONSTRAINT evidence_document_evidence FOREIGN KEY (return_id, evidence_id) REFERENCES evidence (return_id, evidence_id),
  CONSTRAINT evidence_document_file FOREIGN KEY (return_id, file_id) REFERENCES evidence_file (return_id, file_id),
  CONSTRAINT evidence_document_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id)
);
COMMENT ON TABLE evidence_document IS 'Which file stands behind which record; one file may stand behind several, one record have several';

CREATE TABLE evidence_request (
  evidence_request_id uuid PRIMARY KEY,
  return_id uuid NOT NULL CONSTRAINT evidence_request_return REFERENCES planned_return (return_id),
  kinds text[] NOT NULL CONSTRAINT evidence_request_kinds CHECK (cardinality(kinds) >= 1 AND cardinality(kinds) <= 12),
  issuer_role text NOT NULL,
  language text NOT NULL,
  sealed bytea NOT NULL,
  asked_by text NOT NULL,
  asked_at timestamptz NOT NULL,
  due_on date NOT NULL,
  link_number integer NOT NULL DEFAULT 1 CONSTRAINT evidence_request_links CHECK (link_number >= 1 AND link_number <= 100),
  link_expires_at timestamptz NOT NULL,
  answered_at timestamptz,
  evidence_ids uuid[],
  ended_at timestamptz,
  act_id uuid NOT NULL,
  letter_id uuid CONSTRAINT evidence_request_letter UNIQUE,
  partner_out boolean NOT NULL DEFAULT false,
  shown_out boolean NOT NULL DEFAULT false,
  CONSTRAINT evidence_request_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT evidence_request_answer CHECK ((answered_at IS NULL) = (evidence_ids IS NULL) AND (answered_at IS NULL OR ended_at IS NULL))
);
CREATE INDEX evidence_request_of_return ON evidence_request (return_id);
COMMENT ON COLUMN evidence_request.sealed IS 'Whom it concerns, in words that the issuer knows; sealed with the key of the case';
COMMENT ON COLUMN evidence_request.link_number IS
  'Only the newest link works; the link itself is signed with the key store and stored nowhere';
COMMENT ON COLUMN evidence_request.letter_id IS 'The letter that holds the newest link; older ones are not sent any more';
COMMENT ON COLUMN evidence_request.partner_out IS 'Ended because a partner, this one or another, must keep away from the case';
COMMENT ON COLUMN evidence_request.shown_out IS 'Ended because the access of somebody who issues in this role has ended';

CREATE TABLE document_call (
  document_call_id uuid PRIMARY KEY,
  return_id uuid NOT NULL,
  evidence_id uuid NOT NULL,
  organisation text NOT NULL,
  called_by text NOT NULL,
  called_at timestamptz NOT NULL,
  due_at timestamptz NOT NULL,
  supplied_at timestamptz,
  redacted boolean,
  file_id uuid CONSTRAINT document_call_file REFERENCES stored_file (file_id),
  sealed bytea,
  act_id uuid NOT NULL,
  is_report boolean NOT NULL DEFAULT false,
  is_apart boolean NOT NULL DEFAULT false,
  CONSTRAINT document_call_evidence FOREIGN KEY (return_id, evidence_id) REFERENCES evidence (return_id, evidence_id),
  CONSTRAINT document_call_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT document_call_copy CHECK ((supplied_at IS NULL) = (file_id IS NULL) AND (file_id IS NOT NULL OR sealed IS NULL)
    AND (file_id IS NULL OR sealed IS NOT NULL OR is_report) AND (file_id IS NULL) = (redacted IS NULL))
);
CREATE INDEX document_call_of_return ON document_call (return_id);
CREATE INDEX document_call_waiting ON document_call (document_call_id) WHERE supplied_at IS NULL;
CREATE INDEX document_call_of_file ON document_call (file_id);
CREATE INDEX document_call_reports ON document_call (return_id) WHERE is_report AND sealed IS NOT NULL;
COMMENT ON COLUMN document_call.sealed IS 'Key of the copy, sealed with the key store: the key of the case is closed to monitors';
COMMENT ON COLUMN document_call.is_report IS 'The copy is of a health report, and loses its key with those';
COMMENT ON COLUMN document_call.is_apart IS 'Sealed with the key of health reports; else with that of the file';

CREATE TABLE document_sample (
  month date PRIMARY KEY CONSTRAINT document_sample_month CHECK (EXTRACT(day FROM month) = 1::numeric),
  population integer NOT NULL,
  population_digest text NOT NULL,
  commitment text NOT NULL,
  closed_at timestamptz NOT NULL
);

CREATE TABLE document_draw (
  month date NOT NULL CONSTRAINT document_draw_month REFERENCES document_sample (month),
  organisation text NOT NULL,
  nonce text NOT NULL,
  seed text NOT NULL,
  size integer NOT NULL CONSTRAINT document_draw_size CHECK (size >= 1 AND size <= 200),
  drawn_by text NOT NULL,
  drawn_at timestamptz NOT NULL,
  CONSTRAINT document_draw_once PRIMARY KEY (month, organisation)
);
COMMENT ON TABLE document_draw IS 'One draw a month for each monitor: a second one would be a choice';

CREATE TABLE quarter_figures (
  quarter text PRIMARY KEY CONSTRAINT quarter_figures_quarter CHECK (quarter ~ '^20[0-9]{2}-Q[1-4]$'),
  figures jsonb NOT NULL,
  closed_at timestamptz NOT NULL
);
COMMENT ON TABLE quarter_figures IS 'Aggregates over all authorities, small cells suppressed before they are written; kept for good';

CREATE TABLE case_look (
  return_id uuid NOT NULL CONSTRAINT case_look_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  user_id text NOT NULL,
  looked_at timestamptz NOT NULL,
  CONSTRAINT case_look_once PRIMARY KEY (return_id, user_id)
);
COMMENT ON TABLE case_look IS 'For "new since you looked" alone: who read what, and when, is in audit_entry';

CREATE TABLE saved_filter (
  saved_filter_id uuid PRIMARY KEY,
  user_id text NOT NULL,
  name text NOT NULL CONSTRAINT saved_filter_name CHECK (length(name) >= 1 AND length(name) <= 60),
  filter jsonb NOT NULL,
  saved_at timestamptz NOT NULL,
  CONSTRAINT saved_filter_once UNIQUE (user_id, name)
);

CREATE TABLE organisation_calendar (
  organisation text PRIMARY KEY,
  version integer NOT NULL,
  time_zone text NOT NULL,
  weekend integer[] NOT NULL,
  holidays date[] NOT NULL
);
COMMENT ON TABLE organisation_calendar IS 'When organisations work, as they arranged it in notification';

CREATE TABLE person_to_index (
  person_ref uuid PRIMARY KEY CONSTRAINT person_to_index_identity REFERENCES person_identity (person_ref) ON DELETE CASCADE
);
COMMENT ON TABLE person_to_index IS
  'Whose tokens were made by an earlier way of comparing names: the worker opens these identities once, and no others';

CREATE TABLE partner_heard_out (
  return_id uuid NOT NULL CONSTRAINT partner_heard_out_return REFERENCES planned_return (return_id) ON DELETE CASCADE,
  partner_id uuid NOT NULL,
  doubted_at timestamptz NOT NULL DEFAULT '-infinity'::timestamptz,
  CONSTRAINT partner_heard_out_once PRIMARY KEY (return_id, partner_id)
);
COMMENT ON COLUMN partner_heard_out.doubted_at IS 'When the papers of the case were last put in doubt: whoever went out later is news';

CREATE TABLE erased_link (
  person_ref uuid NOT NULL CONSTRAINT erased_link_person REFERENCES person (person_ref) ON DELETE CASCADE,
  erased_ref uuid NOT NULL CONSTRAINT erased_link_erased REFERENCES person (person_ref) ON DELETE CASCADE,
  token bigint GENERATED ALWAYS AS IDENTITY (START WITH -1 INCREMENT BY -1),
  CONSTRAINT erased_link_once PRIMARY KEY (person_ref, erased_ref)
);
CREATE INDEX erased_link_of_erased ON erased_link (erased_ref);
COMMENT ON TABLE erased_link IS
  'Who on another file was taken for somebody when that one was erased. Beside the blind index, which lasting dumps leave out';
COMMENT ON COLUMN erased_link.token IS 'What the two share in the blind index: below zero, as no digest is';

CREATE TABLE database_copy (
  mark text NOT NULL,
  only_row boolean DEFAULT true CONSTRAINT database_copy_once PRIMARY KEY CHECK (only_row)
);
COMMENT ON TABLE database_copy IS 'Where these rows lay when intake last started';

CREATE TABLE person_pair (
  person_ref uuid NOT NULL CONSTRAINT person_pair_person REFERENCES person (person_ref) ON DELETE CASCADE,
  other_ref uuid NOT NULL CONSTRAINT person_pair_other REFERENCES person (person_ref) ON DELETE CASCADE,
  CONSTRAINT person_pair_once PRIMARY KEY (person_ref, other_ref)
);
CREATE INDEX person_pair_of_other ON person_pair (other_ref);
COMMENT ON TABLE person_pair IS
  'Entries on two files that are taken for one person, until either is erased. Read only where the blind index is made anew';

CREATE TABLE refusal_told (
  person_ref uuid NOT NULL CONSTRAINT refusal_told_person REFERENCES person (person_ref) ON DELETE CASCADE,
  code text NOT NULL,
  noes uuid[] NOT NULL,
  CONSTRAINT refusal_told_once PRIMARY KEY (person_ref, code)
);
COMMENT ON TABLE refusal_told IS
  'The acts with a no on her other files for which readers of this one, if any, were last told to delete. While one stands, nobody has read more';

CREATE TABLE second_look (
  begun_at timestamptz NOT NULL,
  only_row boolean DEFAULT true CONSTRAINT second_look_once PRIMARY KEY CHECK (only_row)
);
COMMENT ON TABLE second_look IS 'Up to when acts were looked at once more for files of one person';

CREATE TABLE key_store (
  mark text,
  given_up_at timestamptz,
  only_row boolean DEFAULT true CONSTRAINT key_store_once PRIMARY KEY CHECK (only_row)
);
COMMENT ON COLUMN key_store.mark IS 'Digest of the secret of the key store that belongs to these rows; null until intake has started';

CREATE TABLE retention_clock (
  one boolean DEFAULT true PRIMARY KEY CONSTRAINT retention_clock_one CHECK (one),
  reached timestamptz
);
COMMENT ON TABLE retention_clock IS 'Follows the clock of intake in bounded steps; nothing is erased for its age while that is far ahead';

ALTER TABLE consent ADD CONSTRAINT consent_same_case FOREIGN KEY (return_id, person_ref) REFERENCES person(return_id, person_ref) NOT VALID;
ALTER TABLE stop_end ADD CONSTRAINT stop_end_same_case FOREIGN KEY (return_id, stop_id) REFERENCES stop(return_id, stop_id) NOT VALID;
ALTER TABLE recheck ADD CONSTRAINT recheck_same_case FOREIGN KEY (return_id, person_ref) REFERENCES person(return_id, person_ref) NOT VALID;
-- The relay sends whatever the outbox holds. This stops anyone with one database password from sending another service's messages. Exchange
-- '' addresses a queue by name, for replays; CC and BCC are RabbitMQ's further routing keys.
ALTER TABLE outbox ADD CONSTRAINT outbox_own_voice CHECK (NOT headers ?| '{CC,BCC}'::text[] AND CASE exchange
  WHEN '' THEN routing_key = 'intake.events' ELSE (split_part(routing_key, '.', 1) = ANY ('{attention,return,evidence-letter}'::text[]))
  AND NOT routing_key IS DISTINCT FROM (headers ->> 'cloudEvents:type') END);
CREATE INDEX audit_entry_personal ON audit_entry (action, audit_entry_id) WHERE action IN ('return.read-identity', 'identity.emergency',
  'handover.read', 'return.read-file', 'document.read-copy', 'person.export', 'return.consent');
ALTER TABLE erasure ADD CONSTRAINT erasure_same_case FOREIGN KEY (return_id, person_ref) REFERENCES person(return_id, person_ref) NOT VALID;

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO intake_acts, intake_projections, intake_worker;

INSERT INTO core_safeguard VALUES
  ('SG-01', 'absolute-bar', 'none'), ('SG-02', 'blocks', 'none'), ('SG-03', 'blocks', 'none'), ('SG-04', 'blocks', 'L1'),
  ('SG-05', 'blocks', 'none'), ('SG-06', 'blocks', 'none'), ('SG-07', 'blocks', 'none'), ('SG-08', 'blocks', 'none'),
  ('SG-09', 'blocks', 'L1'), ('SG-10', 'senior-review', 'senior-note'), ('SG-11', 'blocks', 'none'), ('SG-12', 'absolute-bar', 'none'),
  ('SG-13', 'senior-review', 'senior-note'), ('SG-14', 'blocks', 'none'), ('SG-15', 'senior-review', 'senior-note'),
  ('SG-16', 'absolute-bar', 'none'), ('SG-17', 'blocks', 'none'), ('SG-18', 'absolute-bar', 'none'), ('SG-19', 'blocks', 'none'),
  ('SG-20', 'absolute-bar', 'none'), ('SG-21', 'absolute-bar', 'none'), ('SG-22', 'blocks', 'none'), ('SG-23', 'blocks', 'none'),
  ('SG-24', 'blocks', 'none'), ('SG-25', 'senior-review', 'senior-note'), ('SG-26', 'blocks', 'none'), ('SG-27', 'blocks', 'L1'),
  ('SG-28', 'absolute-bar', 'none'), ('SG-29', 'absolute-bar', 'none'), ('SG-30', 'absolute-bar', 'none'),
  ('SG-31', 'absolute-bar', 'none'), ('SG-32', 'absolute-bar', 'none'), ('SG-33', 'advisory', 'none'), ('SG-34', 'absolute-bar', 'none'),
  ('SG-35', 'blocks', 'none'), ('SG-36', 'blocks', 'L1'), ('SG-37', 'blocks', 'L1'), ('SG-38', 'blocks', 'L1'), ('SG-39', 'blocks', 'none'),
  ('SG-40', 'blocks', 'L1'), ('SG-41', 'blocks', 'none'), ('SG-42', 'blocks', 'none'), ('SG-43', 'blocks', 'none'),
  ('SG-44', 'senior-review', 'senior-note'), ('SG-45', 'absolute-bar', 'none'), ('SG-46', 'senior-review', 'senior-note');
INSERT INTO guard_clock DEFAULT VALUES;
INSERT INTO key_store DEFAULT VALUES;
INSERT INTO retention_clock DEFAULT VALUES;
INSERT INTO second_look VALUES (now() - interval '1 hour');
-- The same expression as in note_restore(): any other value counts as a restore and suspends every authority.
INSERT INTO database_copy
VALUES (
  concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid) || '/' || left(
    pg_walfile_name(pg_current_wal_lsn()),
    8
  )
);
