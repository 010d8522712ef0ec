-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE rulebook (
  digest text PRIMARY KEY,
  content text NOT NULL,
  stored_at timestamptz NOT NULL,
  CONSTRAINT rulebook_digest CHECK (digest = encode(sha256(convert_to(content, 'UTF8'::name)), 'hex'))
);

CREATE TABLE rulebook_in_force (
  only_row boolean DEFAULT true PRIMARY KEY CONSTRAINT rulebook_in_force_once CHECK (only_row),
  digest text NOT NULL REFERENCES rulebook (digest),
  since timestamptz NOT NULL
);

CREATE TABLE country_profile (
  country text PRIMARY KEY CONSTRAINT country_profile_code CHECK (country ~ '^[A-Z]{2}$'),
  version integer NOT NULL CONSTRAINT country_profile_version_positive CHECK (version > 0),
  changed_at timestamptz NOT NULL,
  settled_version integer NOT NULL DEFAULT 0,
  settled_until date,
  may_hold_unconfirmed boolean NOT NULL DEFAULT false
);

CREATE TABLE profile_version (
  country text NOT NULL REFERENCES country_profile (country),
  version integer NOT NULL,
  snapshot text NOT NULL,
  cause text NOT NULL,
  changed_at timestamptz NOT NULL,
  changed_by text NOT NULL,
  PRIMARY KEY (country, version)
);

CREATE TABLE indicator_import (
  import_id uuid PRIMARY KEY,
  source text NOT NULL,
  checksum text NOT NULL,
  parsed_digest text NOT NULL,
  publisher text NOT NULL,
  edition text NOT NULL,
  licence text NOT NULL,
  status text NOT NULL CONSTRAINT indicator_import_status CHECK (status IN ('previewed', 'applied')),
  parsed jsonb NOT NULL,
  previewed_at timestamptz NOT NULL,
  previewed_by text NOT NULL,
  applied_at timestamptz,
  applied_by text,
  CONSTRAINT indicator_import_applied CHECK ((status = 'applied') = (applied_at IS NOT NULL AND applied_by IS NOT NULL))
);
CREATE UNIQUE INDEX indicator_import_once ON indicator_import (source, checksum, parsed_digest);
CREATE INDEX indicator_import_fetched ON indicator_import (source, (parsed #>> '{lookedUp,on}'::text[]), import_id)
  WHERE status = 'applied';

CREATE TABLE indicator_import_job (
  job_id uuid PRIMARY KEY,
  source text NOT NULL,
  state text NOT NULL CONSTRAINT indicator_import_job_state CHECK (state IN ('reading', 'refused', 'previewed', 'failed')),
  rows_read integer NOT NULL,
  bytes_read bigint NOT NULL,
  errors jsonb,
  import_id uuid REFERENCES indicator_import (import_id),
  started_at timestamptz NOT NULL,
  started_by text NOT NULL,
  seen_at timestamptz NOT NULL,
  CONSTRAINT indicator_import_job_ended CHECK ((state = 'previewed') = (import_id IS NOT NULL)
    AND (state = 'refused') = (errors IS NOT NULL))
);

CREATE TABLE indicator_value (
  indicator_value_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  country text NOT NULL,
  region text,
  indicator text NOT NULL,
  value_number double precision,
  value_class text,
  unit text NOT NULL,
  direction text NOT NULL CONSTRAINT indicator_value_direction CHECK (direction IN ('higher-is-worse', 'higher-is-better')),
  publisher text NOT NULL,
  edition text NOT NULL,
  reference_period text NOT NULL,
  reference_end date NOT NULL,
  licence text NOT NULL,
  source text NOT NULL,
  import_id uuid NOT NULL,
  checksum text NOT NULL,
  recorded_at timestamptz NOT NULL,
  recorded_by text NOT NULL,
  CONSTRAINT indicator_value_is_one CHECK ((value_number IS NULL) <> (value_class IS NULL))
);
CREATE INDEX indicator_value_newest ON indicator_value (country, indicator, reference_end DESC, indicator_value_id DESC);

CREATE TABLE flag_entry (
  flag_entry_id uuid PRIMARY KEY,
  country text NOT NULL,
  region text,
  flag text NOT NULL,
  value text NOT NULL CONSTRAINT flag_entry_value CHECK (value IN ('yes', 'no', 'unknown')),
  source text NOT NULL,
  from_day date NOT NULL,
  until_day date,
  recorded_at timestamptz NOT NULL,
  recorded_by text NOT NULL,
  ended_at timestamptz,
  ended_by text,
  end_reason text,
  end_asked_by text,
  end_asked_person text,
  end_asked_reason text,
  end_reported boolean NOT NULL DEFAULT false,
  recorded_person text,
  confirmed_at timestamptz,
  confirmed_by text,
  waits boolean NOT NULL GENERATED ALWAYS AS (flag = 'regionAffected' AND value = 'no' AND confirmed_by IS NULL) STORED,
  end_asked_at timestamptz,
  CONSTRAINT flag_entry_days CHECK (until_day IS NULL OR until_day >= from_day),
  CONSTRAINT flag_entry_ended CHECK ((ended_at IS NULL) = (ended_by IS NULL) AND (ended_at IS NULL) = (end_reason IS NULL)),
  CONSTRAINT flag_entry_second CHECK (confirmed_by <> recorded_by)
);
CREATE INDEX flag_entry_open ON flag_entry (country) WHERE ended_at IS NULL;
CREATE INDEX flag_entry_ended ON flag_entry (country, ended_at) WHERE ended_at IS NOT NULL;

CREATE TABLE reported_event (
  source text NOT NULL,
  event_key text NOT NULL,
  country text NOT NULL,
  flag text NOT NULL,
  flag_entry_id uuid NOT NULL REFERENCES flag_entry (flag_entry_id),
  PRIMARY KEY (source, event_key, country, flag)
);

CREATE TABLE region_override (
  region_override_id uuid PRIMARY KEY,
  country text NOT NULL,
  region text NOT NULL,
  dimension text NOT NULL,
  effect text NOT NULL CONSTRAINT region_override_effect CHECK (effect IN ('raise', 'lower')),
  level text NOT NULL CONSTRAINT region_override_level CHECK (level IN ('low', 'moderate', 'high', 'extreme')),
  source text NOT NULL,
  region_note_id uuid,
  from_day date NOT NULL,
  until_day date,
  entered_at timestamptz NOT NULL,
  entered_by text NOT NULL,
  confirmed_at timestamptz,
  confirmed_by text,
  ended_at timestamptz,
  ended_by text,
  end_reason text,
  entered_person text,
  end_asked_by text,
  end_asked_person text,
  end_asked_reason text,
  end_asked_at timestamptz,
  outdated_at timestamptz,
  CONSTRAINT region_override_region CHECK (region LIKE (country || '-%')),
  CONSTRAINT region_override_second CHECK (confirmed_by IS NULL OR confirmed_by <> entered_by),
  CONSTRAINT region_override_lowers_with_evidence CHECK (effect = 'raise' OR dimension = 'D1' AND level <> 'low'
    AND region_note_id IS NOT NULL AND until_day IS NOT NULL AND (until_day - from_day) <= 90),
  CONSTRAINT region_override_ended CHECK ((ended_at IS NULL) = (ended_by IS NULL) AND (ended_at IS NULL) = (end_reason IS NULL)),
  CONSTRAINT region_override_confirmed CHECK ((confirmed_at IS NULL) = (confirmed_by IS NULL))
);
CREATE INDEX region_override_open ON region_override (country) WHERE ended_at IS NULL;

CREATE TABLE region_note (
  region_note_id uuid PRIMARY KEY,
  country text NOT NULL,
  region text,
  outcome text NOT NULL CONSTRAINT region_note_outcome CHECK (outcome IN ('favourable', 'adverse')),
  dated date NOT NULL,
  summary text NOT NULL,
  source text NOT NULL,
  recorded_at timestamptz NOT NULL,
  recorded_by text NOT NULL,
  recorded_person text,
  confirmed_at timestamptz,
  confirmed_by text,
  end_asked_by text,
  end_asked_person text,
  end_asked_reason text,
  waits boolean NOT NULL GENERATED ALWAYS AS (outcome = 'favourable' AND confirmed_by IS NULL) STORED,
  end_asked_at timestamptz,
  CONSTRAINT region_note_second CHECK (confirmed_by <> recorded_by)
);
CREATE INDEX region_note_country ON region_note (country, dated);

CREATE TABLE review_input (
  case_ref uuid NOT NULL,
  revision integer NOT NULL,
  authority text NOT NULL,
  country text,
  region text,
  recorded_at timestamptz NOT NULL,
  input text NOT NULL,
  stale boolean NOT NULL,
  generalised_at timestamptz,
  PRIMARY KEY (case_ref, revision)
);
COMMENT ON COLUMN review_input.generalised_at IS 'What the reviews were made of is no longer here: they cannot be made again';

CREATE TABLE risk_review (
  review_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL,
  revision integer NOT NULL,
  version integer NOT NULL,
  as_of timestamptz NOT NULL,
  ends_on date NOT NULL,
  profile_version integer NOT NULL,
  rulebook_digest text NOT NULL,
  outcome_digest text NOT NULL,
  trace_digest text NOT NULL,
  individual_level text NOT NULL,
  destination_level text NOT NULL,
  overall_level text NOT NULL,
  factors text[] NOT NULL,
  cause text NOT NULL,
  made_at timestamptz NOT NULL,
  route_crisis date,
  CONSTRAINT risk_review_version UNIQUE (case_ref, version)
);

CREATE TABLE reviewed_return (
  case_ref uuid PRIMARY KEY,
  authority text NOT NULL,
  country text,
  region text,
  revision integer NOT NULL,
  review_version integer NOT NULL,
  review_id uuid,
  profile_version integer NOT NULL,
  rulebook_digest text NOT NULL,
  outcome_digest text NOT NULL,
  ends_on date NOT NULL,
  due_on date NOT NULL,
  scheme uuid,
  signature uuid,
  signature_ends date,
  window_latest date,
  assessed_first date,
  assessed_last date,
  own_notes boolean,
  closed_at_revision integer,
  is_open boolean GENERATED ALWAYS AS (closed_at_revision IS NULL OR closed_at_revision < revision) STORED,
  transit text[],
  route_crisis date,
  window_earliest date,
  departed_at timestamptz,
  journey_ends_at timestamptz,
  event_version integer NOT NULL DEFAULT 0
)
WITH (fillfactor = 80);
CREATE INDEX reviewed_return_rulebook ON reviewed_return (rulebook_digest) WHERE is_open AND review_id IS NOT NULL;
CREATE INDEX reviewed_return_due_on ON reviewed_return (due_on) WHERE is_open AND review_id IS NOT NULL;
CREATE INDEX reviewed_return_transit ON reviewed_return USING gin (transit) WHERE transit IS NOT NULL AND is_open;
CREATE INDEX reviewed_return_place ON reviewed_return (country, coalesce(region, ''), profile_version) WHERE is_open
  AND review_id IS NOT NULL;
CREATE INDEX reviewed_return_journey ON reviewed_return (journey_ends_at) WHERE journey_ends_at IS NOT NULL;

CREATE TABLE erased_case (
  case_ref uuid PRIMARY KEY,
  left_of_case text NOT NULL CONSTRAINT erased_case_left CHECK (left_of_case IN ('facts', 'codes', 'nothing')),
  told_at timestamptz NOT NULL,
  reduced_at timestamptz
);
CREATE INDEX erased_case_due ON erased_case (told_at) WHERE reduced_at IS NULL;
CREATE INDEX erased_case_ended ON erased_case (reduced_at) WHERE left_of_case = 'nothing';

CREATE TABLE event_alert (
  dedupe_key text PRIMARY KEY,
  flag_entry_id uuid NOT NULL REFERENCES flag_entry (flag_entry_id),
  case_ref uuid
);
CREATE INDEX event_alert_case ON event_alert (case_ref) WHERE case_ref IS NOT NULL;
CREATE INDEX event_alert_event ON event_alert (flag_entry_id);

CREATE TABLE region_note_retraction (
  region_note_id uuid PRIMARY KEY REFERENCES region_note (region_note_id),
  reason text NOT NULL,
  retracted_at timestamptz NOT NULL,
  retracted_by text NOT NULL
);

CREATE TABLE taken_to (
  case_ref uuid NOT NULL,
  version integer NOT NULL,
  country text,
  departed_at timestamptz NOT NULL,
  outside boolean NOT NULL DEFAULT false,
  revision integer NOT NULL DEFAULT 0,
  named_revision integer,
  PRIMARY KEY (case_ref, version)
);
COMMENT ON COLUMN taken_to.named_revision IS 'The revision that gave the country, where the departure had none';

CREATE TABLE harm_report (
  case_ref uuid NOT NULL,
  reported_at timestamptz NOT NULL,
  PRIMARY KEY (case_ref, reported_at)
);

-- The relay sends whatever the outbox holds. This stops anyone with one database password from sending another service's messages. Exchange
-- '' addresses a queue by name, for replays; CC and BCC are RabbitMQ's further routing keys.
ALTER TABLE outbox ADD CONSTRAINT outbox_own_voice CHECK (NOT headers ?| '{CC,BCC}'::text[] AND CASE exchange
  WHEN '' THEN routing_key = 'country-risk.events' ELSE (split_part(routing_key, '.',
  1) = ANY ('{attention,risk-review,country-risk}'::text[])) AND NOT routing_key IS DISTINCT FROM (headers ->> 'cloudEvents:type') END);
ALTER TABLE flag_entry ADD CONSTRAINT flag_entry_stands_until_two_agree CHECK (value = 'no' OR ended_by IS NULL OR end_reported
  OR end_asked_by IS NOT NULL AND end_asked_by <> ended_by) NOT VALID;
ALTER TABLE flag_entry ADD CONSTRAINT flag_entry_outlasts_its_feed CHECK (NOT end_reported OR value = 'unknown'
  OR ended_at = recorded_at) NOT VALID;
ALTER TABLE flag_entry ADD CONSTRAINT flag_entry_two_agree_in_time CHECK (value = 'no' OR ended_at IS NULL OR end_reported
  OR coalesce(ended_at < (end_asked_at + '72:00:00'::interval), false)) NOT VALID;
ALTER TABLE region_override ADD CONSTRAINT region_override_raised_until_two_agree CHECK (effect = 'lower' OR ended_by IS NULL
  OR end_asked_by IS NOT NULL AND end_asked_by <> ended_by) NOT VALID;
ALTER TABLE region_override ADD CONSTRAINT region_override_two_agree_in_time CHECK (effect = 'lower' OR ended_at IS NULL
  OR coalesce(ended_at < (end_asked_at + '72:00:00'::interval), false)) NOT VALID;

GRANT USAGE ON SCHEMA public TO country_risk_app;
