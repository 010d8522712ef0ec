-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE partner (
  partner_id uuid PRIMARY KEY,
  organisation text NOT NULL CONSTRAINT partner_organisation_once UNIQUE,
  name text NOT NULL,
  status text NOT NULL CONSTRAINT partner_status CHECK (status IN ('invited', 'vetted', 'suspended')),
  vetting_expires_on date,
  registration_number text,
  registration_expires_on date,
  code_of_conduct_on date,
  data_protection_until date,
  conflicts text[] NOT NULL DEFAULT '{}'::text[],
  conflict_declared_on date,
  languages text[] NOT NULL DEFAULT '{}'::text[],
  interpreter_paid boolean NOT NULL DEFAULT false,
  child_licensed boolean NOT NULL DEFAULT false,
  child_policy boolean NOT NULL DEFAULT false,
  child_staff_vetted boolean NOT NULL DEFAULT false,
  competences text[] NOT NULL DEFAULT '{}'::text[],
  specialisations text[] NOT NULL DEFAULT '{}'::text[],
  outcome_score double precision CONSTRAINT partner_outcome_score CHECK (outcome_score >= 0::double precision
    AND outcome_score <= 1::double precision),
  answer_hours integer,
  contact_email text,
  contact_phone text,
  has_account boolean NOT NULL DEFAULT true,
  version integer NOT NULL DEFAULT 1,
  created_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL,
  checked_by text,
  checked_person text,
  proposed jsonb,
  last_out_at timestamptz,
  was_vetted boolean NOT NULL DEFAULT false
);

CREATE TABLE partner_place (
  partner_place_id uuid PRIMARY KEY,
  partner_id uuid NOT NULL REFERENCES partner (partner_id),
  country text NOT NULL,
  regions text[] NOT NULL DEFAULT '{}'::text[],
  premises text[] NOT NULL DEFAULT '{}'::text[],
  label text NOT NULL,
  site_id uuid NOT NULL DEFAULT gen_random_uuid(),
  CONSTRAINT partner_place_once UNIQUE (partner_id, country, label)
);
COMMENT ON COLUMN partner_place.site_id IS
  'Another one whenever people may be housed where they were not before. Random: it leaves the service, and a hash of a few districts is guessed';

CREATE TABLE partner_service (
  partner_service_id uuid PRIMARY KEY,
  partner_id uuid NOT NULL REFERENCES partner (partner_id),
  partner_place_id uuid NOT NULL REFERENCES partner_place (partner_place_id),
  code text NOT NULL,
  places integer NOT NULL CONSTRAINT partner_service_places CHECK (places >= 0),
  genders text[] NOT NULL DEFAULT '{}'::text[],
  mixed boolean NOT NULL DEFAULT false,
  active boolean NOT NULL DEFAULT true,
  capacity_confirmed_at timestamptz NOT NULL,
  last_taken_at timestamptz,
  version integer NOT NULL DEFAULT 1,
  excludes text[] NOT NULL DEFAULT '{}'::text[],
  CONSTRAINT partner_service_once UNIQUE (partner_place_id, code)
)
WITH (fillfactor = 50);
CREATE INDEX partner_service_of_partner ON partner_service (partner_id);
CREATE INDEX partner_service_untouched ON partner_service (capacity_confirmed_at) WHERE active;

CREATE TABLE directory_version (
  only_row boolean DEFAULT true PRIMARY KEY CHECK (only_row),
  version bigint NOT NULL,
  whole_since bigint NOT NULL DEFAULT 0
);

CREATE TABLE support_case (
  case_ref uuid PRIMARY KEY,
  authority text NOT NULL,
  revision integer NOT NULL DEFAULT 0,
  request_version integer NOT NULL DEFAULT 0,
  support_request_id uuid,
  phase text NOT NULL DEFAULT 'open' CONSTRAINT support_case_phase
    CHECK (phase IN ('open', 'approved', 'suspended', 'refused', 'withdrawn', 'departed')),
  event_version integer NOT NULL DEFAULT 0,
  event_revision integer NOT NULL DEFAULT 0,
  support_lost boolean NOT NULL DEFAULT false,
  barred_partners uuid[] NOT NULL DEFAULT '{}'::uuid[],
  admitted_partners uuid[] NOT NULL DEFAULT '{}'::uuid[],
  revised_at timestamptz,
  last_barred_at timestamptz,
  approval_version integer NOT NULL DEFAULT 0,
  approval_phase text CONSTRAINT support_case_approval_phase CHECK (approval_phase IN ('approved', 'suspended')),
  refused_revision integer,
  choice_revision integer,
  choice_declined boolean NOT NULL DEFAULT false,
  choice_at timestamptz,
  departures jsonb NOT NULL DEFAULT '[]'::jsonb
)
WITH (fillfactor = 70);
COMMENT ON COLUMN support_case.barred_partners IS
  'Here and not with the offer, which its partner reads: it must not learn that it was named';
COMMENT ON COLUMN support_case.admitted_partners IS 'A senior officer has ended their bar here: it does not come back from a related case';
COMMENT ON COLUMN support_case.choice_revision IS
  'The newest revision heard of that says yes or no to visits. 0: none; null: the current one may';
COMMENT ON COLUMN support_case.choice_at IS 'When intake recorded choice_revision. null: there is none, or it is not known';
COMMENT ON COLUMN support_case.departures IS 'departedAt and revision of every departure heard of, also of overtaken ones';

CREATE TABLE support_request (
  support_request_id uuid PRIMARY KEY,
  request_number bigint GENERATED ALWAYS AS IDENTITY,
  case_ref uuid NOT NULL REFERENCES support_case (case_ref),
  revision integer NOT NULL,
  version integer NOT NULL,
  authority text NOT NULL,
  country text,
  region text,
  earliest date,
  latest date,
  services jsonb NOT NULL,
  nobody_for text[] NOT NULL,
  partners_asked integer NOT NULL,
  persons integer NOT NULL,
  children integer NOT NULL,
  adults integer NOT NULL,
  age_band text NOT NULL,
  gender text NOT NULL,
  languages text[] NOT NULL,
  child_capable boolean NOT NULL,
  accessibility text[] NOT NULL,
  excluded_places text[] NOT NULL,
  monitoring_declined boolean NOT NULL,
  created_at timestamptz NOT NULL,
  left_on date,
  companion_genders text[] NOT NULL DEFAULT '{}'::text[],
  CONSTRAINT support_request_once UNIQUE (case_ref, revision),
  CONSTRAINT support_request_window CHECK (earliest <= latest)
);
CREATE INDEX support_request_of_authority ON support_request (authority, created_at, support_request_id);
CREATE INDEX support_request_unserved ON support_request (country) WHERE nobody_for <> '{}'::text[];
CREATE INDEX support_request_with_places_of_risk ON support_request (support_request_id) WHERE excluded_places <> '{}'::text[];
CREATE INDEX support_request_in_order ON support_request (created_at, support_request_id);

CREATE TABLE offer (
  offer_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL REFERENCES support_case (case_ref),
  support_request_id uuid NOT NULL REFERENCES support_request (support_request_id),
  partner_id uuid NOT NULL REFERENCES partner (partner_id),
  organisation text NOT NULL,
  partner_place_id uuid NOT NULL REFERENCES partner_place (partner_place_id),
  by_liaison boolean NOT NULL,
  services text[] NOT NULL,
  rank integer NOT NULL,
  rank_reasons jsonb NOT NULL,
  state text NOT NULL CONSTRAINT offer_state CHECK (state IN ('open', 'silent', 'confirmed', 'declined', 'withdrawn', 'released')),
  decline_reason text,
  version integer NOT NULL DEFAULT 0,
  offered_at timestamptz NOT NULL,
  answer_due_at timestamptz NOT NULL,
  reminded_at timestamptz,
  due_at timestamptz,
  funding jsonb,
  CONSTRAINT offer_once UNIQUE (case_ref, partner_id)
)
WITH (fillfactor = 70);
CREATE INDEX offer_open ON offer (organisation, offered_at, offer_id) WHERE state IN ('open', 'silent');
CREATE INDEX offer_seen ON offer (organisation, offered_at, offer_id) WHERE state = 'confirmed';
CREATE INDEX offer_due ON offer (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX offer_of_request ON offer (support_request_id);
CREATE INDEX offer_open_by_liaison ON offer (offered_at, offer_id) WHERE by_liaison AND state IN ('open', 'silent');
CREATE INDEX offer_seen_by_liaison ON offer (offered_at, offer_id) WHERE by_liaison AND state = 'confirmed';

CREATE TABLE confirmation (
  confirmation_id uuid PRIMARY KEY,
  version integer NOT NULL,
  case_ref uuid NOT NULL REFERENCES support_case (case_ref),
  support_request_id uuid NOT NULL REFERENCES support_request (support_request_id),
  revision integer NOT NULL,
  partner_id uuid NOT NULL REFERENCES partner (partner_id),
  organisation text NOT NULL,
  partner_place_id uuid NOT NULL REFERENCES partner_place (partner_place_id),
  services text[] NOT NULL,
  covers_from date NOT NULL,
  covers_to date NOT NULL,
  country text NOT NULL,
  region text,
  persons integer NOT NULL,
  children integer NOT NULL,
  lead boolean NOT NULL,
  state text NOT NULL CONSTRAINT confirmation_state CHECK (state IN ('awaiting-call-back', 'standing', 'withdrawn', 'lapsed', 'released',
    'moved')),
  valid_until timestamptz NOT NULL,
  reaffirm_by timestamptz,
  due_at timestamptz,
  caseworker text,
  alternate text,
  conditions text[] NOT NULL DEFAULT '{}'::text[],
  recorded_by text NOT NULL,
  said_by text,
  number_called text,
  channel text,
  document text,
  called_back_by text,
  confirmed_at timestamptz NOT NULL,
  affirmed_at timestamptz NOT NULL,
  ended_at timestamptz,
  end_reason text,
  recorded_person text,
  accepted_arrival_at timestamptz,
  site_id uuid,
  others_conditions text[],
  conditions_told boolean NOT NULL DEFAULT false,
  in_doubt boolean NOT NULL DEFAULT false,
  short_of uuid[] NOT NULL DEFAULT '{}'::uuid[],
  times_doubted integer NOT NULL DEFAULT 0,
  CONSTRAINT confirmation_days CHECK (covers_from <= covers_to),
  CONSTRAINT confirmation_call_back CHECK (said_by IS NULL OR state <> 'standing' OR called_back_by IS NOT NULL),
  CONSTRAINT confirmation_second_person CHECK (called_back_by <> recorded_by)
)
WITH (fillfactor = 70);
CREATE INDEX confirmation_due ON confirmation (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX confirmation_of_case ON confirmation (case_ref) WHERE state IN ('standing', 'awaiting-call-back', 'moved');
CREATE INDEX confirmation_of_partner ON confirmation (partner_id) WHERE state IN ('standing', 'awaiting-call-back', 'moved');
CREATE UNIQUE INDEX confirmation_one_lead ON confirmation (case_ref) WHERE lead AND state IN ('standing', 'awaiting-call-back', 'moved');
CREATE INDEX confirmation_ever_of_case ON confirmation (case_ref);
CREATE INDEX confirmation_of_request ON confirmation (support_request_id);
CREATE INDEX confirmation_of_any_state ON confirmation (case_ref, organisation);
CREATE INDEX confirmation_conditions_untold ON confirmation (case_ref) WHERE NOT conditions_told AND state = 'standing'
  AND conditions <> '{}'::text[];
CREATE INDEX confirmation_awaits_word ON confirmation (case_ref, partner_id) WHERE (state IN ('awaiting-call-back', 'moved'))
  OR state = 'standing' AND in_doubt;
COMMENT ON COLUMN confirmation.site_id IS 'Of its place when it was given';
COMMENT ON COLUMN confirmation.others_conditions IS
  'Of a lead: the conditions about the hour that other promises have. Null: none ever had';
COMMENT ON COLUMN confirmation.conditions_told IS
  'Taken, or looked at again, by a version that tells intake the conditions for the authority';
COMMENT ON COLUMN confirmation.in_doubt IS 'Nobody leaves on it until its partner says that it still stands';
COMMENT ON COLUMN confirmation.short_of IS 'Services of which it holds places that may not be there';

CREATE TABLE reservation (
  reservation_id uuid PRIMARY KEY,
  confirmation_id uuid NOT NULL REFERENCES confirmation (confirmation_id),
  case_ref uuid NOT NULL,
  partner_service_id uuid NOT NULL REFERENCES partner_service (partner_service_id),
  code text NOT NULL,
  units integer NOT NULL CHECK (units > 0),
  held_from date NOT NULL,
  held_until date NOT NULL,
  released boolean NOT NULL DEFAULT false
)
WITH (fillfactor = 80);
CREATE UNIQUE INDEX reservation_service_once ON reservation (case_ref, code) WHERE NOT released;
CREATE INDEX reservation_of_confirmation ON reservation (confirmation_id) WHERE NOT released;
CREATE INDEX reservation_ever_of_confirmation ON reservation (confirmation_id);

CREATE TABLE destination_without_partner (
  authority text NOT NULL,
  country text NOT NULL,
  since timestamptz NOT NULL,
  PRIMARY KEY (authority, country)
);

CREATE TABLE arrival (
  case_ref uuid PRIMARY KEY REFERENCES support_case (case_ref),
  version integer NOT NULL DEFAULT 0,
  authority text NOT NULL,
  country text,
  partner_id uuid,
  organisation text,
  by_liaison boolean NOT NULL DEFAULT false,
  departed_at timestamptz NOT NULL,
  scheduled_arrival_at timestamptz,
  outside boolean NOT NULL,
  more_follow_ups boolean NOT NULL,
  monitoring_declined boolean NOT NULL,
  state text NOT NULL CONSTRAINT arrival_state CHECK (state IN ('expected', 'missed', 'not-met', 'confirmed', 'called-off')),
  due_at timestamptz,
  warned integer NOT NULL DEFAULT 0,
  condition text CONSTRAINT arrival_condition CHECK (condition IN ('safe', 'concern', 'not-met')),
  arrived_at timestamptz,
  recorded_by text,
  recorded_for jsonb,
  reported_at timestamptz,
  danger_version integer,
  handover_refused_at timestamptz,
  stopped_at timestamptz,
  not_met_at timestamptz,
  CONSTRAINT arrival_confirmed CHECK (state <> 'confirmed' OR arrived_at IS NOT NULL AND condition IN ('safe', 'concern')),
  CONSTRAINT arrival_condition_known CHECK (state <> 'confirmed' OR condition IS NOT NULL)
);
CREATE INDEX arrival_due ON arrival (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX arrival_awaited ON arrival (organisation) WHERE state IN ('expected', 'missed', 'not-met');
CREATE INDEX arrival_of_partner ON arrival (partner_id);
COMMENT ON COLUMN arrival.stopped_at IS 'When a partner last reported that she wants no more visits';

CREATE TABLE follow_up (
  follow_up_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL REFERENCES arrival (case_ref),
  authority text NOT NULL,
  country text,
  partner_id uuid,
  organisation text,
  by_liaison boolean NOT NULL,
  "position" integer NOT NULL,
  month integer NOT NULL,
  due_at timestamptz NOT NULL,
  overdue_at timestamptz NOT NULL,
  state text NOT NULL CONSTRAINT follow_up_state CHECK (state IN ('planned', 'overdue', 'recorded', 'stopped')),
  wake_at timestamptz,
  report jsonb,
  adverse boolean,
  not_reached boolean,
  reported_at timestamptz,
  reported_by text,
  recorded_for jsonb,
  CONSTRAINT follow_up_once UNIQUE (case_ref, "position"),
  CONSTRAINT follow_up_report CHECK ((state = 'recorded') = (report IS NOT NULL))
);
CREATE INDEX follow_up_wake ON follow_up (wake_at) WHERE wake_at IS NOT NULL;
CREATE INDEX follow_up_of_partner ON follow_up (organisation, due_at, follow_up_id) WHERE state IN ('planned', 'overdue');
CREATE INDEX follow_up_not_reached ON follow_up (organisation, reported_at) WHERE not_reached AND "position" > 0;

CREATE TABLE capacity_question (
  partner_id uuid PRIMARY KEY REFERENCES partner (partner_id),
  asked_at timestamptz NOT NULL,
  letter_id uuid NOT NULL DEFAULT gen_random_uuid() CONSTRAINT capacity_question_letter UNIQUE
);

CREATE TABLE funding_terms (
  authority text NOT NULL,
  country text NOT NULL,
  payer text NOT NULL,
  currency text NOT NULL,
  most integer NOT NULL CHECK (most > 0),
  months integer NOT NULL CHECK (months > 0),
  paid_within_days integer NOT NULL CHECK (paid_within_days >= 0),
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (authority, country)
);

CREATE TABLE offer_note (
  offer_note_id uuid PRIMARY KEY,
  offer_id uuid NOT NULL REFERENCES offer (offer_id),
  case_ref uuid NOT NULL REFERENCES support_case (case_ref),
  support_request_id uuid NOT NULL REFERENCES support_request (support_request_id),
  kind text NOT NULL CONSTRAINT offer_note_kind CHECK (kind IN ('question', 'counter-offer')),
  question text,
  covers_from date,
  covers_to date,
  persons integer,
  asked_by text NOT NULL,
  channel text NOT NULL,
  asked_at timestamptz NOT NULL,
  answer text,
  answered_by text,
  answered_at timestamptz,
  state text NOT NULL DEFAULT 'open' CONSTRAINT offer_note_state CHECK (state IN ('open', 'answered', 'accepted', 'honoured', 'lapsed')),
  on_behalf jsonb,
  services text[],
  funding jsonb,
  CONSTRAINT offer_note_answer CHECK ((answer IS NULL) = (answered_by IS NULL) AND (state <> 'accepted' OR answer = 'accepted')),
  CONSTRAINT offer_note_content CHECK ( CASE kind WHEN 'question' THEN question IS NOT NULL ELSE covers_from <= covers_to
    AND persons > 0 END)
);
CREATE INDEX offer_note_of_offer ON offer_note (offer_id, asked_at);
CREATE INDEX offer_note_of_request ON offer_note (case_ref, asked_at);
CREATE INDEX offer_note_accepted ON offer_note (case_ref) WHERE state = 'accepted';
CREATE INDEX offer_note_of_one_request ON offer_note (support_request_id);

CREATE TABLE letter (
  letter_id uuid PRIMARY KEY,
  offer_id uuid NOT NULL REFERENCES offer (offer_id),
  kind text NOT NULL CONSTRAINT letter_kind CHECK (kind IN ('offer', 'reminder', 'answer', 'kept')),
  offered_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  used_at timestamptz,
  opened_at timestamptz
);
CREATE INDEX letter_of_offer ON letter (offer_id);
COMMENT ON COLUMN letter.opened_at IS 'When the link of a promise was first followed';

CREATE TABLE concern (
  concern_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL REFERENCES arrival (case_ref),
  safety text NOT NULL,
  retrafficking text NOT NULL,
  recorded_by text NOT NULL,
  recorded_for jsonb,
  recorded_at timestamptz NOT NULL
);
CREATE INDEX concern_of_case ON concern (case_ref, recorded_at);

CREATE TABLE partner_import (
  partner_import_id uuid PRIMARY KEY,
  checksum text NOT NULL,
  content jsonb NOT NULL,
  previewed_at timestamptz NOT NULL,
  previewed_by text NOT NULL,
  applied_at timestamptz,
  applied_by text
);

CREATE TABLE directory_change (
  partner_id uuid PRIMARY KEY,
  version bigint NOT NULL
);
CREATE INDEX directory_change_since ON directory_change (version);

CREATE TABLE capacity_month (
  partner_service_id uuid NOT NULL REFERENCES partner_service (partner_service_id),
  month date NOT NULL CONSTRAINT capacity_month_first CHECK (EXTRACT(day FROM month) = 1::numeric),
  free integer[] NOT NULL,
  held integer[] NOT NULL DEFAULT array_fill(0, ARRAY[31]),
  told boolean[] NOT NULL DEFAULT array_fill(false, ARRAY[31]),
  changed_in xid8 NOT NULL DEFAULT pg_current_xact_id(),
  PRIMARY KEY (partner_service_id, month),
  CONSTRAINT capacity_month_whole CHECK (cardinality(free) = 31 AND cardinality(held) = 31 AND cardinality(told) = 31),
  CONSTRAINT capacity_month_capacity CHECK ((0 <= ALL (free)) AND (0 <= ALL (held))),
  CONSTRAINT capacity_month_known CHECK (array_position(free || held, NULL::integer) IS NULL)
)
WITH (fillfactor = 50);
CREATE INDEX capacity_month_changed ON capacity_month (changed_in);

CREATE TABLE organisation_calendar (
  organisation text PRIMARY KEY,
  version integer NOT NULL,
  time_zone text NOT NULL,
  weekend integer[] NOT NULL,
  holidays text[] NOT NULL
);

CREATE TABLE erased_case (
  case_ref uuid PRIMARY KEY,
  left_of_case text NOT NULL CONSTRAINT erased_case_left CHECK (left_of_case IN ('facts', 'codes', 'nothing')),
  told_at timestamptz NOT NULL,
  reduced_at timestamptz
);
CREATE INDEX erased_case_due ON erased_case (told_at) WHERE reduced_at IS NULL;
CREATE INDEX erased_case_ended ON erased_case (reduced_at) WHERE left_of_case = 'nothing';

CREATE TABLE kept_quarter (
  quarter_from timestamptz PRIMARY KEY,
  counts jsonb NOT NULL,
  kept_at timestamptz NOT NULL
);

CREATE TABLE region_within (
  region text NOT NULL,
  container text NOT NULL,
  PRIMARY KEY (region, container)
);

CREATE TABLE arrival_hour (
  case_ref uuid PRIMARY KEY REFERENCES support_case (case_ref) ON DELETE CASCADE,
  arrives_at timestamptz,
  changed_at timestamptz NOT NULL,
  refused boolean NOT NULL DEFAULT false,
  told_to text,
  told_person text,
  confirmation_id uuid,
  called_back_by text,
  is_first boolean NOT NULL DEFAULT false,
  time_zone text,
  answer_id uuid NOT NULL DEFAULT gen_random_uuid(),
  CONSTRAINT arrival_hour_second_person CHECK (called_back_by <> told_to)
);
COMMENT ON COLUMN arrival_hour.is_first IS 'No other hour was ever planned: asked of, and shown to, a lead under conditions alone';
COMMENT ON COLUMN arrival_hour.time_zone IS 'Of the place of arrival. Null: intake did not say';
COMMENT ON COLUMN arrival_hour.answer_id IS 'New with every answer: a yes names the no that it takes back';

CREATE TABLE database_copy (
  only_row boolean DEFAULT true PRIMARY KEY CONSTRAINT database_copy_only_row CHECK (only_row),
  mark text NOT NULL,
  counts_from integer NOT NULL DEFAULT 0
);

CREATE TABLE partner_word (
  partner_word_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL REFERENCES support_case (case_ref) ON DELETE CASCADE,
  action text NOT NULL,
  said jsonb NOT NULL
);
CREATE INDEX partner_word_of_case ON partner_word (case_ref);

-- The relay sends whatever the outbox holds. This stops anyone with one database password from sending another service's messages. Exchange
-- '' addresses a queue by name, for replays; CC and BCC are RabbitMQ's further routing keys.
ALTER TABLE outbox ADD CONSTRAINT outbox_own_voice CHECK (NOT headers ?| '{CC,BCC}'::text[] AND CASE exchange
  WHEN '' THEN routing_key = 'reintegration-partner.events'
  ELSE (split_part(routing_key, '.', 1) = ANY ('{attention,support,arrival,follow-up,concern,letter}'::text[]))
  AND NOT routing_key IS DISTINCT FROM (headers ->> 'cloudEvents:type') END);
ALTER TABLE partner ADD CONSTRAINT partner_vetted_whole CHECK (status <> 'vetted' OR vetting_expires_on IS NOT NULL
  AND registration_expires_on IS NOT NULL AND code_of_conduct_on IS NOT NULL AND data_protection_until IS NOT NULL
  AND conflict_declared_on IS NOT NULL) NOT VALID;

INSERT INTO directory_version VALUES (true, 4, 2);
-- ISO 3166-2 subdivisions and the subdivisions that contain them.
INSERT INTO region_within VALUES
  ('AZ-BAB', 'AZ-NX'), ('AZ-CUL', 'AZ-NX'), ('AZ-KAN', 'AZ-NX'), ('AZ-NV', 'AZ-NX'), ('AZ-ORD', 'AZ-NX'), ('AZ-SAD', 'AZ-NX'),
  ('AZ-SAH', 'AZ-NX'), ('AZ-SAR', 'AZ-NX'), ('BD-02', 'BD-A'), ('BD-06', 'BD-A'), ('BD-07', 'BD-A'), ('BD-25', 'BD-A'), ('BD-50', 'BD-A'),
  ('BD-51', 'BD-A'), ('BD-01', 'BD-B'), ('BD-04', 'BD-B'), ('BD-08', 'BD-B'), ('BD-09', 'BD-B'), ('BD-10', 'BD-B'), ('BD-11', 'BD-B'),
  ('BD-16', 'BD-B'), ('BD-29', 'BD-B'), ('BD-31', 'BD-B'), ('BD-47', 'BD-B'), ('BD-56', 'BD-B'), ('BD-13', 'BD-C'), ('BD-15', 'BD-C'),
  ('BD-17', 'BD-C'), ('BD-18', 'BD-C'), ('BD-26', 'BD-C'), ('BD-33', 'BD-C'), ('BD-35', 'BD-C'), ('BD-36', 'BD-C'), ('BD-40', 'BD-C'),
  ('BD-42', 'BD-C'), ('BD-53', 'BD-C'), ('BD-62', 'BD-C'), ('BD-63', 'BD-C'), ('BD-05', 'BD-D'), ('BD-12', 'BD-D'), ('BD-22', 'BD-D'),
  ('BD-23', 'BD-D'), ('BD-27', 'BD-D'), ('BD-30', 'BD-D'), ('BD-37', 'BD-D'), ('BD-39', 'BD-D'), ('BD-43', 'BD-D'), ('BD-58', 'BD-D'),
  ('BD-03', 'BD-E'), ('BD-24', 'BD-E'), ('BD-44', 'BD-E'), ('BD-45', 'BD-E'), ('BD-48', 'BD-E'), ('BD-49', 'BD-E'), ('BD-54', 'BD-E'),
  ('BD-59', 'BD-E'), ('BD-14', 'BD-F'), ('BD-19', 'BD-F'), ('BD-28', 'BD-F'), ('BD-32', 'BD-F'), ('BD-46', 'BD-F'), ('BD-52', 'BD-F'),
  ('BD-55', 'BD-F'), ('BD-64', 'BD-F'), ('BD-20', 'BD-G'), ('BD-38', 'BD-G'), ('BD-60', 'BD-G'), ('BD-61', 'BD-G'), ('BD-21', 'BD-H'),
  ('BD-34', 'BD-H'), ('BD-41', 'BD-H'), ('BD-57', 'BD-H'), ('BE-VAN', 'BE-VLG'), ('BE-VBR', 'BE-VLG'), ('BE-VLI', 'BE-VLG'),
  ('BE-VOV', 'BE-VLG'), ('BE-VWV', 'BE-VLG'), ('BE-WBR', 'BE-WAL'), ('BE-WHT', 'BE-WAL'), ('BE-WLG', 'BE-WAL'), ('BE-WLX', 'BE-WAL'),
  ('BE-WNA', 'BE-WAL'), ('BF-BAL', 'BF-01'), ('BF-BAN', 'BF-01'), ('BF-KOS', 'BF-01'), ('BF-MOU', 'BF-01'), ('BF-NAY', 'BF-01'),
  ('BF-SOR', 'BF-01'), ('BF-COM', 'BF-02'), ('BF-LER', 'BF-02'), ('BF-KAD', 'BF-03'), ('BF-BLG', 'BF-04'), ('BF-KOP', 'BF-04'),
  ('BF-KOT', 'BF-04'), ('BF-BAM', 'BF-05'), ('BF-NAM', 'BF-05'), ('BF-SMT', 'BF-05'), ('BF-BLK', 'BF-06'), ('BF-SIS', 'BF-06'),
  ('BF-SNG', 'BF-06'), ('BF-ZIR', 'BF-06'), ('BF-BAZ', 'BF-07'), ('BF-NAO', 'BF-07'), ('BF-ZOU', 'BF-07'), ('BF-GNA', 'BF-08'),
  ('BF-GOU', 'BF-08'), ('BF-KMD', 'BF-08'), ('BF-KMP', 'BF-08'), ('BF-TAP', 'BF-08'), ('BF-HOU', 'BF-09'), ('BF-KEN', 'BF-09'),
  ('BF-TUI', 'BF-09'), ('BF-LOR', 'BF-10'), ('BF-PAS', 'BF-10'), ('BF-YAT', 'BF-10'), ('BF-ZON', 'BF-10'), ('BF-GAN', 'BF-11'),
  ('BF-KOW', 'BF-11'), ('BF-OUB', 'BF-11'), ('BF-OUD', 'BF-12'), ('BF-SEN', 'BF-12'), ('BF-SOM', 'BF-12'), ('BF-YAG', 'BF-12'),
  ('BF-BGR', 'BF-13'), ('BF-IOB', 'BF-13'), ('BF-NOU', 'BF-13'), ('BF-PON', 'BF-13'), ('CV-BV', 'CV-B'), ('CV-PA', 'CV-B'),
  ('CV-PN', 'CV-B'), ('CV-RB', 'CV-B'), ('CV-RG', 'CV-B'), ('CV-SL', 'CV-B'), ('CV-SV', 'CV-B'), ('CV-TS', 'CV-B'), ('CV-BR', 'CV-S'),
  ('CV-CA', 'CV-S'), ('CV-CF', 'CV-S'), ('CV-CR', 'CV-S'), ('CV-MA', 'CV-S'), ('CV-MO', 'CV-S'), ('CV-PR', 'CV-S'), ('CV-RS', 'CV-S'),
  ('CV-SD', 'CV-S'), ('CV-SF', 'CV-S'), ('CV-SM', 'CV-S'), ('CV-SO', 'CV-S'), ('CV-SS', 'CV-S'), ('CV-TA', 'CV-S'), ('CZ-201', 'CZ-20'),
  ('CZ-202', 'CZ-20'), ('CZ-203', 'CZ-20'), ('CZ-204', 'CZ-20'), ('CZ-205', 'CZ-20'), ('CZ-206', 'CZ-20'), ('CZ-207', 'CZ-20'),
  ('CZ-208', 'CZ-20'), ('CZ-209', 'CZ-20'), ('CZ-20A', 'CZ-20'), ('CZ-20B', 'CZ-20'), ('CZ-20C', 'CZ-20'), ('CZ-311', 'CZ-31'),
  ('CZ-312', 'CZ-31'), ('CZ-313', 'CZ-31'), ('CZ-314', 'CZ-31'), ('CZ-315', 'CZ-31'), ('CZ-316', 'CZ-31'), ('CZ-317', 'CZ-31'),
  ('CZ-321', 'CZ-32'), ('CZ-322', 'CZ-32'), ('CZ-323', 'CZ-32'), ('CZ-324', 'CZ-32'), ('CZ-325', 'CZ-32'), ('CZ-326', 'CZ-32'),
  ('CZ-327', 'CZ-32'), ('CZ-411', 'CZ-41'), ('CZ-412', 'CZ-41'), ('CZ-413', 'CZ-41'), ('CZ-421', 'CZ-42'), ('CZ-422', 'CZ-42'),
  ('CZ-423', 'CZ-42'), ('CZ-424', 'CZ-42'), ('CZ-425', 'CZ-42'), ('CZ-426', 'CZ-42'), ('CZ-427', 'CZ-42'), ('CZ-511', 'CZ-51'),
  ('CZ-512', 'CZ-51'), ('CZ-513', 'CZ-51'), ('CZ-514', 'CZ-51'), ('CZ-521', 'CZ-52'), ('CZ-522', 'CZ-52'), ('CZ-523', 'CZ-52'),
  ('CZ-524', 'CZ-52'), ('CZ-525', 'CZ-52'), ('CZ-531', 'CZ-53'), ('CZ-532', 'CZ-53'), ('CZ-533', 'CZ-53'), ('CZ-534', 'CZ-53'),
  ('CZ-631', 'CZ-63'), ('CZ-632', 'CZ-63'), ('CZ-633', 'CZ-63'), ('CZ-634', 'CZ-63'), ('CZ-635', 'CZ-63'), ('CZ-641', 'CZ-64'),
  ('CZ-642', 'CZ-64'), ('CZ-643', 'CZ-64'), ('CZ-644', 'CZ-64'), ('CZ-645', 'CZ-64'), ('CZ-646', 'CZ-64'), ('CZ-647', 'CZ-64'),
  ('CZ-711', 'CZ-71'), ('CZ-712', 'CZ-71'), ('CZ-713', 'CZ-71'), ('CZ-714', 'CZ-71'), ('CZ-715', 'CZ-71'), ('CZ-721', 'CZ-72'),
  ('CZ-722', 'CZ-72'), ('CZ-723', 'CZ-72'), ('CZ-724', 'CZ-72'), ('CZ-801', 'CZ-80'), ('CZ-802', 'CZ-80'), ('CZ-803', 'CZ-80'),
  ('CZ-804', 'CZ-80'), ('CZ-805', 'CZ-80'), ('CZ-806', 'CZ-80'), ('DO-06', 'DO-33'), ('DO-14', 'DO-33'), ('DO-19', 'DO-33'),
  ('DO-20', 'DO-33'), ('DO-05', 'DO-34'), ('DO-15', 'DO-34'), ('DO-26', 'DO-34'), ('DO-27', 'DO-34'), ('DO-09', 'DO-35'),
  ('DO-18', 'DO-35'), ('DO-25', 'DO-35'), ('DO-13', 'DO-36'), ('DO-24', 'DO-36'), ('DO-28', 'DO-36'), ('DO-07', 'DO-37'),
  ('DO-22', 'DO-37'), ('DO-03', 'DO-38'), ('DO-04', 'DO-38'), ('DO-10', 'DO-38'), ('DO-16', 'DO-38'), ('DO-23', 'DO-39'),
  ('DO-29', 'DO-39'), ('DO-30', 'DO-39'), ('DO-01', 'DO-40'), ('DO-32', 'DO-40'), ('DO-02', 'DO-41'), ('DO-17', 'DO-41'),
  ('DO-21', 'DO-41'), ('DO-31', 'DO-41'), ('DO-08', 'DO-42'), ('DO-11', 'DO-42'), ('DO-12', 'DO-42'), ('ES-AL', 'ES-AN'),
  ('ES-CA', 'ES-AN'), ('ES-CO', 'ES-AN'), ('ES-GR', 'ES-AN'), ('ES-H', 'ES-AN'), ('ES-J', 'ES-AN'), ('ES-MA', 'ES-AN'), ('ES-SE', 'ES-AN'),
  ('ES-HU', 'ES-AR'), ('ES-TE', 'ES-AR'), ('ES-Z', 'ES-AR'), ('ES-O', 'ES-AS'), ('ES-S', 'ES-CB'), ('ES-AV', 'ES-CL'), ('ES-BU', 'ES-CL'),
  ('ES-LE', 'ES-CL'), ('ES-P', 'ES-CL'), ('ES-SA', 'ES-CL'), ('ES-SG', 'ES-CL'), ('ES-SO', 'ES-CL'), ('ES-VA', 'ES-CL'), ('ES-ZA', 'ES-CL'),
  ('ES-AB', 'ES-CM'), ('ES-CR', 'ES-CM'), ('ES-CU', 'ES-CM'), ('ES-GU', 'ES-CM'), ('ES-TO', 'ES-CM'), ('ES-GC', 'ES-CN'),
  ('ES-TF', 'ES-CN'), ('ES-B', 'ES-CT'), ('ES-GI', 'ES-CT'), ('ES-L', 'ES-CT'), ('ES-T', 'ES-CT'), ('ES-BA', 'ES-EX'), ('ES-CC', 'ES-EX'),
  ('ES-C', 'ES-GA'), ('ES-LU', 'ES-GA'), ('ES-OR', 'ES-GA'), ('ES-PO', 'ES-GA'), ('ES-PM', 'ES-IB'), ('ES-MU', 'ES-MC'), ('ES-M', 'ES-MD'),
  ('ES-NA', 'ES-NC'), ('ES-BI', 'ES-PV'), ('ES-SS', 'ES-PV'), ('ES-VI', 'ES-PV'), ('ES-LO', 'ES-RI'), ('ES-A', 'ES-VC'), ('ES-CS', 'ES-VC'),
  ('ES-V', 'ES-VC'), ('FJ-09', 'FJ-C'), ('FJ-10', 'FJ-C'), ('FJ-12', 'FJ-C'), ('FJ-13', 'FJ-C'), ('FJ-14', 'FJ-C'), ('FJ-04', 'FJ-E'),
  ('FJ-05', 'FJ-E'), ('FJ-06', 'FJ-E'), ('FJ-02', 'FJ-N'), ('FJ-03', 'FJ-N'), ('FJ-07', 'FJ-N'), ('FJ-01', 'FJ-W'), ('FJ-08', 'FJ-W'),
  ('FJ-11', 'FJ-W'), ('FR-2A', 'FR-20R'), ('FR-2B', 'FR-20R'), ('FR-67', 'FR-6AE'), ('FR-67', 'FR-GES'), ('FR-68', 'FR-6AE'),
  ('FR-68', 'FR-GES'), ('FR-01', 'FR-ARA'), ('FR-03', 'FR-ARA'), ('FR-07', 'FR-ARA'), ('FR-15', 'FR-ARA'), ('FR-26', 'FR-ARA'),
  ('FR-38', 'FR-ARA'), ('FR-42', 'FR-ARA'), ('FR-43', 'FR-ARA'), ('FR-63', 'FR-ARA'), ('FR-69', 'FR-ARA'), ('FR-69M', 'FR-ARA'),
  ('FR-73', 'FR-ARA'), ('FR-74', 'FR-ARA'), ('FR-21', 'FR-BFC'), ('FR-25', 'FR-BFC'), ('FR-39', 'FR-BFC'), ('FR-58', 'FR-BFC'),
  ('FR-70', 'FR-BFC'), ('FR-71', 'FR-BFC'), ('FR-89', 'FR-BFC'), ('FR-90', 'FR-BFC'), ('FR-22', 'FR-BRE'), ('FR-29', 'FR-BRE'),
  ('FR-35', 'FR-BRE'), ('FR-56', 'FR-BRE'), ('FR-18', 'FR-CVL'), ('FR-28', 'FR-CVL'), ('FR-36', 'FR-CVL'), ('FR-37', 'FR-CVL'),
  ('FR-41', 'FR-CVL'), ('FR-45', 'FR-CVL'), ('FR-08', 'FR-GES'), ('FR-10', 'FR-GES'), ('FR-51', 'FR-GES'), ('FR-52', 'FR-GES'),
  ('FR-54', 'FR-GES'), ('FR-55', 'FR-GES'), ('FR-57', 'FR-GES'), ('FR-6AE', 'FR-GES'), ('FR-88', 'FR-GES'), ('FR-02', 'FR-HDF'),
  ('FR-59', 'FR-HDF'), ('FR-60', 'FR-HDF'), ('FR-62', 'FR-HDF'), ('FR-80', 'FR-HDF'), ('FR-75C', 'FR-IDF'), ('FR-77', 'FR-IDF'),
  ('FR-78', 'FR-IDF'), ('FR-91', 'FR-IDF'), ('FR-92', 'FR-IDF'), ('FR-93', 'FR-IDF'), ('FR-94', 'FR-IDF'), ('FR-95', 'FR-IDF'),
  ('FR-16', 'FR-NAQ'), ('FR-17', 'FR-NAQ'), ('FR-19', 'FR-NAQ'), ('FR-23', 'FR-NAQ'), ('FR-24', 'FR-NAQ'), ('FR-33', 'FR-NAQ'),
  ('FR-40', 'FR-NAQ'), ('FR-47', 'FR-NAQ'), ('FR-64', 'FR-NAQ'), ('FR-79', 'FR-NAQ'), ('FR-86', 'FR-NAQ'), ('FR-87', 'FR-NAQ'),
  ('FR-14', 'FR-NOR'), ('FR-27', 'FR-NOR'), ('FR-50', 'FR-NOR'), ('FR-61', 'FR-NOR'), ('FR-76', 'FR-NOR'), ('FR-09', 'FR-OCC'),
  ('FR-11', 'FR-OCC'), ('FR-12', 'FR-OCC'), ('FR-30', 'FR-OCC'), ('FR-31', 'FR-OCC'), ('FR-32', 'FR-OCC'), ('FR-34', 'FR-OCC'),
  ('FR-46', 'FR-OCC'), ('FR-48', 'FR-OCC'), ('FR-65', 'FR-OCC'), ('FR-66', 'FR-OCC'), ('FR-81', 'FR-OCC'), ('FR-82', 'FR-OCC'),
  ('FR-04', 'FR-PAC'), ('FR-05', 'FR-PAC'), ('FR-06', 'FR-PAC'), ('FR-13', 'FR-PAC'), ('FR-83', 'FR-PAC'), ('FR-84', 'FR-PAC'),
  ('FR-44', 'FR-PDL'), ('FR-49', 'FR-PDL'), ('FR-53', 'FR-PDL'), ('FR-72', 'FR-PDL'), ('FR-85', 'FR-PDL'), ('GN-BF', 'GN-B'),
  ('GN-BK', 'GN-B'), ('GN-FR', 'GN-B'), ('GN-GA', 'GN-B'), ('GN-KN', 'GN-B'), ('GN-CO', 'GN-D'), ('GN-DU', 'GN-D'), ('GN-FO', 'GN-D'),
  ('GN-KD', 'GN-D'), ('GN-TE', 'GN-D'), ('GN-DB', 'GN-F'), ('GN-DI', 'GN-F'), ('GN-FA', 'GN-F'), ('GN-KS', 'GN-F'), ('GN-KA', 'GN-K'),
  ('GN-KE', 'GN-K'), ('GN-KO', 'GN-K'), ('GN-MD', 'GN-K'), ('GN-SI', 'GN-K'), ('GN-KB', 'GN-L'), ('GN-LA', 'GN-L'), ('GN-LE', 'GN-L'),
  ('GN-ML', 'GN-L'), ('GN-TO', 'GN-L'), ('GN-DL', 'GN-M'), ('GN-MM', 'GN-M'), ('GN-PI', 'GN-M'), ('GN-BE', 'GN-N'), ('GN-GU', 'GN-N'),
  ('GN-LO', 'GN-N'), ('GN-MC', 'GN-N'), ('GN-NZ', 'GN-N'), ('GN-YO', 'GN-N'), ('GW-BA', 'GW-L'), ('GW-GA', 'GW-L'), ('GW-BM', 'GW-N'),
  ('GW-CA', 'GW-N'), ('GW-OI', 'GW-N'), ('GW-BL', 'GW-S'), ('GW-QU', 'GW-S'), ('GW-TO', 'GW-S'), ('IE-G', 'IE-C'), ('IE-LM', 'IE-C'),
  ('IE-MO', 'IE-C'), ('IE-RN', 'IE-C'), ('IE-SO', 'IE-C'), ('IE-CW', 'IE-L'), ('IE-D', 'IE-L'), ('IE-KE', 'IE-L'), ('IE-KK', 'IE-L'),
  ('IE-LD', 'IE-L'), ('IE-LH', 'IE-L'), ('IE-LS', 'IE-L'), ('IE-MH', 'IE-L'), ('IE-OY', 'IE-L'), ('IE-WH', 'IE-L'), ('IE-WW', 'IE-L'),
  ('IE-WX', 'IE-L'), ('IE-CE', 'IE-M'), ('IE-CO', 'IE-M'), ('IE-KY', 'IE-M'), ('IE-LK', 'IE-M'), ('IE-TA', 'IE-M'), ('IE-WD', 'IE-M'),
  ('IE-CN', 'IE-U'), ('IE-DL', 'IE-U'), ('IE-MN', 'IE-U'), ('IQ-AR', 'IQ-KR'), ('IQ-DA', 'IQ-KR'), ('IQ-SU', 'IQ-KR'), ('IT-AL', 'IT-21'),
  ('IT-AT', 'IT-21'), ('IT-BI', 'IT-21'), ('IT-CN', 'IT-21'), ('IT-NO', 'IT-21'), ('IT-TO', 'IT-21'), ('IT-VB', 'IT-21'),
  ('IT-VC', 'IT-21'), ('IT-BG', 'IT-25'), ('IT-BS', 'IT-25'), ('IT-CO', 'IT-25'), ('IT-CR', 'IT-25'), ('IT-LC', 'IT-25'),
  ('IT-LO', 'IT-25'), ('IT-MB', 'IT-25'), ('IT-MI', 'IT-25'), ('IT-MN', 'IT-25'), ('IT-PV', 'IT-25'), ('IT-SO', 'IT-25'),
  ('IT-VA', 'IT-25'), ('IT-BZ', 'IT-32'), ('IT-TN', 'IT-32'), ('IT-BL', 'IT-34'), ('IT-PD', 'IT-34'), ('IT-RO', 'IT-34'),
  ('IT-TV', 'IT-34'), ('IT-VE', 'IT-34'), ('IT-VI', 'IT-34'), ('IT-VR', 'IT-34'), ('IT-GO', 'IT-36'), ('IT-PN', 'IT-36'),
  ('IT-TS', 'IT-36'), ('IT-UD', 'IT-36'), ('IT-GE', 'IT-42'), ('IT-IM', 'IT-42'), ('IT-SP', 'IT-42'), ('IT-SV', 'IT-42'),
  ('IT-BO', 'IT-45'), ('IT-FC', 'IT-45'), ('IT-FE', 'IT-45'), ('IT-MO', 'IT-45'), ('IT-PC', 'IT-45'), ('IT-PR', 'IT-45'),
  ('IT-RA', 'IT-45'), ('IT-RE', 'IT-45'), ('IT-RN', 'IT-45'), ('IT-AR', 'IT-52'), ('IT-FI', 'IT-52'), ('IT-GR', 'IT-52'),
  ('IT-LI', 'IT-52'), ('IT-LU', 'IT-52'), ('IT-MS', 'IT-52'), ('IT-PI', 'IT-52'), ('IT-PO', 'IT-52'), ('IT-PT', 'IT-52'),
  ('IT-SI', 'IT-52'), ('IT-PG', 'IT-55'), ('IT-TR', 'IT-55'), ('IT-AN', 'IT-57'), ('IT-AP', 'IT-57'), ('IT-FM', 'IT-57'),
  ('IT-MC', 'IT-57'), ('IT-PU', 'IT-57'), ('IT-FR', 'IT-62'), ('IT-LT', 'IT-62'), ('IT-RI', 'IT-62'), ('IT-RM', 'IT-62'),
  ('IT-VT', 'IT-62'), ('IT-AQ', 'IT-65'), ('IT-CH', 'IT-65'), ('IT-PE', 'IT-65'), ('IT-TE', 'IT-65'), ('IT-CB', 'IT-67'),
  ('IT-IS', 'IT-67'), ('IT-AV', 'IT-72'), ('IT-BN', 'IT-72'), ('IT-CE', 'IT-72'), ('IT-NA', 'IT-72'), ('IT-SA', 'IT-72'),
  ('IT-BA', 'IT-75'), ('IT-BR', 'IT-75'), ('IT-BT', 'IT-75'), ('IT-FG', 'IT-75'), ('IT-LE', 'IT-75'), ('IT-TA', 'IT-75'),
  ('IT-MT', 'IT-77'), ('IT-PZ', 'IT-77'), ('IT-CS', 'IT-78'), ('IT-CZ', 'IT-78'), ('IT-KR', 'IT-78'), ('IT-RC', 'IT-78'),
  ('IT-VV', 'IT-78'), ('IT-AG', 'IT-82'), ('IT-CL', 'IT-82'), ('IT-CT', 'IT-82'), ('IT-EN', 'IT-82'), ('IT-ME', 'IT-82'),
  ('IT-PA', 'IT-82'), ('IT-RG', 'IT-82'), ('IT-SR', 'IT-82'), ('IT-TP', 'IT-82'), ('IT-CA', 'IT-88'), ('IT-NU', 'IT-88'),
  ('IT-OR', 'IT-88'), ('IT-SS', 'IT-88'), ('IT-SU', 'IT-88'), ('KN-01', 'KN-K'), ('KN-02', 'KN-K'), ('KN-03', 'KN-K'), ('KN-06', 'KN-K'),
  ('KN-08', 'KN-K'), ('KN-09', 'KN-K'), ('KN-11', 'KN-K'), ('KN-13', 'KN-K'), ('KN-15', 'KN-K'), ('KN-04', 'KN-N'), ('KN-05', 'KN-N'),
  ('KN-07', 'KN-N'), ('KN-10', 'KN-N'), ('KN-12', 'KN-N'), ('LK-11', 'LK-1'), ('LK-12', 'LK-1'), ('LK-13', 'LK-1'), ('LK-21', 'LK-2'),
  ('LK-22', 'LK-2'), ('LK-23', 'LK-2'), ('LK-31', 'LK-3'), ('LK-32', 'LK-3'), ('LK-33', 'LK-3'), ('LK-41', 'LK-4'), ('LK-42', 'LK-4'),
  ('LK-43', 'LK-4'), ('LK-44', 'LK-4'), ('LK-45', 'LK-4'), ('LK-51', 'LK-5'), ('LK-52', 'LK-5'), ('LK-53', 'LK-5'), ('LK-61', 'LK-6'),
  ('LK-62', 'LK-6'), ('LK-71', 'LK-7'), ('LK-72', 'LK-7'), ('LK-81', 'LK-8'), ('LK-82', 'LK-8'), ('LK-91', 'LK-9'), ('LK-92', 'LK-9'),
  ('LT-02', 'LT-AL'), ('LT-03', 'LT-AL'), ('LT-07', 'LT-AL'), ('LT-24', 'LT-AL'), ('LT-55', 'LT-AL'), ('LT-20', 'LT-KL'),
  ('LT-21', 'LT-KL'), ('LT-22', 'LT-KL'), ('LT-28', 'LT-KL'), ('LT-31', 'LT-KL'), ('LT-46', 'LT-KL'), ('LT-48', 'LT-KL'),
  ('LT-05', 'LT-KU'), ('LT-10', 'LT-KU'), ('LT-13', 'LT-KU'), ('LT-15', 'LT-KU'), ('LT-16', 'LT-KU'), ('LT-18', 'LT-KU'),
  ('LT-36', 'LT-KU'), ('LT-38', 'LT-KU'), ('LT-14', 'LT-MR'), ('LT-17', 'LT-MR'), ('LT-25', 'LT-MR'), ('LT-41', 'LT-MR'),
  ('LT-56', 'LT-MR'), ('LT-06', 'LT-PN'), ('LT-23', 'LT-PN'), ('LT-32', 'LT-PN'), ('LT-33', 'LT-PN'), ('LT-34', 'LT-PN'),
  ('LT-40', 'LT-PN'), ('LT-01', 'LT-SA'), ('LT-11', 'LT-SA'), ('LT-19', 'LT-SA'), ('LT-30', 'LT-SA'), ('LT-37', 'LT-SA'),
  ('LT-43', 'LT-SA'), ('LT-44', 'LT-SA'), ('LT-12', 'LT-TA'), ('LT-29', 'LT-TA'), ('LT-45', 'LT-TA'), ('LT-50', 'LT-TA'),
  ('LT-26', 'LT-TE'), ('LT-35', 'LT-TE'), ('LT-39', 'LT-TE'), ('LT-51', 'LT-TE'), ('LT-04', 'LT-UT'), ('LT-09', 'LT-UT'),
  ('LT-27', 'LT-UT'), ('LT-54', 'LT-UT'), ('LT-59', 'LT-UT'), ('LT-60', 'LT-UT'), ('LT-08', 'LT-VL'), ('LT-42', 'LT-VL'),
  ('LT-47', 'LT-VL'), ('LT-49', 'LT-VL'), ('LT-52', 'LT-VL'), ('LT-53', 'LT-VL'), ('LT-57', 'LT-VL'), ('LT-58', 'LT-VL'),
  ('MA-CHE', 'MA-01'), ('MA-FAH', 'MA-01'), ('MA-HOC', 'MA-01'), ('MA-LAR', 'MA-01'), ('MA-MDF', 'MA-01'), ('MA-OUZ', 'MA-01'),
  ('MA-TET', 'MA-01'), ('MA-TNG', 'MA-01'), ('MA-BER', 'MA-02'), ('MA-DRI', 'MA-02'), ('MA-FIG', 'MA-02'), ('MA-GUF', 'MA-02'),
  ('MA-JRA', 'MA-02'), ('MA-NAD', 'MA-02'), ('MA-OUJ', 'MA-02'), ('MA-TAI', 'MA-02'), ('MA-BOM', 'MA-03'), ('MA-FES', 'MA-03'),
  ('MA-HAJ', 'MA-03'), ('MA-IFR', 'MA-03'), ('MA-MEK', 'MA-03'), ('MA-MOU', 'MA-03'), ('MA-SEF', 'MA-03'), ('MA-TAO', 'MA-03'),
  ('MA-TAZ', 'MA-03'), ('MA-KEN', 'MA-04'), ('MA-KHE', 'MA-04'), ('MA-NOU', 'MA-04'), ('MA-RAB', 'MA-04'), ('MA-SAL', 'MA-04'),
  ('MA-SIK', 'MA-04'), ('MA-SIL', 'MA-04'), ('MA-SKH', 'MA-04'), ('MA-AZI', 'MA-05'), ('MA-BEM', 'MA-05'), ('MA-FQH', 'MA-05'),
  ('MA-KHN', 'MA-05'), ('MA-KHO', 'MA-05'), ('MA-BES', 'MA-06'), ('MA-BRR', 'MA-06'), ('MA-CAS', 'MA-06'), ('MA-CHT', 'MA-06'),
  ('MA-JDI', 'MA-06'), ('MA-MED', 'MA-06'), ('MA-MOH', 'MA-06'), ('MA-SET', 'MA-06'), ('MA-SIB', 'MA-06'), ('MA-CHI', 'MA-07'),
  ('MA-ESI', 'MA-07'), ('MA-HAO', 'MA-07'), ('MA-KES', 'MA-07'), ('MA-MAR', 'MA-07'), ('MA-REH', 'MA-07'), ('MA-SAF', 'MA-07'),
  ('MA-YUS', 'MA-07'), ('MA-ERR', 'MA-08'), ('MA-MID', 'MA-08'), ('MA-OUA', 'MA-08'), ('MA-TIN', 'MA-08'), ('MA-ZAG', 'MA-08'),
  ('MA-AGD', 'MA-09'), ('MA-INE', 'MA-09'), ('MA-TAR', 'MA-09'), ('MA-TAT', 'MA-09'), ('MA-TIZ', 'MA-09'), ('MA-ASZ', 'MA-10'),
  ('MA-GUE', 'MA-10'), ('MA-SIF', 'MA-10'), ('MA-TNT', 'MA-10'), ('MA-BOD', 'MA-11'), ('MA-ESM', 'MA-11'), ('MA-LAA', 'MA-11'),
  ('MA-TAF', 'MA-11'), ('MA-AOU', 'MA-12'), ('MA-OUD', 'MA-12'), ('MH-ALL', 'MH-L'), ('MH-EBO', 'MH-L'), ('MH-ENI', 'MH-L'),
  ('MH-JAB', 'MH-L'), ('MH-JAL', 'MH-L'), ('MH-KIL', 'MH-L'), ('MH-KWA', 'MH-L'), ('MH-LAE', 'MH-L'), ('MH-LIB', 'MH-L'),
  ('MH-NMK', 'MH-L'), ('MH-NMU', 'MH-L'), ('MH-RON', 'MH-L'), ('MH-UJA', 'MH-L'), ('MH-WTH', 'MH-L'), ('MH-ALK', 'MH-T'),
  ('MH-ARN', 'MH-T'), ('MH-AUR', 'MH-T'), ('MH-LIK', 'MH-T'), ('MH-MAJ', 'MH-T'), ('MH-MAL', 'MH-T'), ('MH-MEJ', 'MH-T'),
  ('MH-MIL', 'MH-T'), ('MH-UTI', 'MH-T'), ('MH-WTJ', 'MH-T'), ('MW-DE', 'MW-C'), ('MW-DO', 'MW-C'), ('MW-KS', 'MW-C'), ('MW-LI', 'MW-C'),
  ('MW-MC', 'MW-C'), ('MW-NI', 'MW-C'), ('MW-NK', 'MW-C'), ('MW-NU', 'MW-C'), ('MW-SA', 'MW-C'), ('MW-CT', 'MW-N'), ('MW-KR', 'MW-N'),
  ('MW-LK', 'MW-N'), ('MW-MZ', 'MW-N'), ('MW-NB', 'MW-N'), ('MW-RU', 'MW-N'), ('MW-BA', 'MW-S'), ('MW-BL', 'MW-S'), ('MW-CK', 'MW-S'),
  ('MW-CR', 'MW-S'), ('MW-MG', 'MW-S'), ('MW-MH', 'MW-S'), ('MW-MU', 'MW-S'), ('MW-MW', 'MW-S'), ('MW-NE', 'MW-S'), ('MW-NS', 'MW-S'),
  ('MW-PH', 'MW-S'), ('MW-TH', 'MW-S'), ('MW-ZO', 'MW-S'), ('PH-ILN', 'PH-01'), ('PH-ILS', 'PH-01'), ('PH-LUN', 'PH-01'),
  ('PH-PAN', 'PH-01'), ('PH-BTN', 'PH-02'), ('PH-CAG', 'PH-02'), ('PH-ISA', 'PH-02'), ('PH-NUV', 'PH-02'), ('PH-QUI', 'PH-02'),
  ('PH-AUR', 'PH-03'), ('PH-BAN', 'PH-03'), ('PH-BUL', 'PH-03'), ('PH-NUE', 'PH-03'), ('PH-PAM', 'PH-03'), ('PH-TAR', 'PH-03'),
  ('PH-ZMB', 'PH-03'), ('PH-ALB', 'PH-05'), ('PH-CAN', 'PH-05'), ('PH-CAS', 'PH-05'), ('PH-CAT', 'PH-05'), ('PH-MAS', 'PH-05'),
  ('PH-SOR', 'PH-05'), ('PH-AKL', 'PH-06'), ('PH-ANT', 'PH-06'), ('PH-CAP', 'PH-06'), ('PH-GUI', 'PH-06'), ('PH-ILI', 'PH-06'),
  ('PH-NEC', 'PH-06'), ('PH-BOH', 'PH-07'), ('PH-CEB', 'PH-07'), ('PH-NER', 'PH-07'), ('PH-SIG', 'PH-07'), ('PH-BIL', 'PH-08'),
  ('PH-EAS', 'PH-08'), ('PH-LEY', 'PH-08'), ('PH-NSA', 'PH-08'), ('PH-SLE', 'PH-08'), ('PH-WSA', 'PH-08'), ('PH-BAS', 'PH-09'),
  ('PH-ZAN', 'PH-09'), ('PH-ZAS', 'PH-09'), ('PH-ZSI', 'PH-09'), ('PH-BUK', 'PH-10'), ('PH-CAM', 'PH-10'), ('PH-MSC', 'PH-10'),
  ('PH-MSR', 'PH-10'), ('PH-COM', 'PH-11'), ('PH-DAO', 'PH-11'), ('PH-DAS', 'PH-11'), ('PH-DAV', 'PH-11'), ('PH-DVO', 'PH-11'),
  ('PH-SAR', 'PH-11'), ('PH-SCO', 'PH-11'), ('PH-LAN', 'PH-12'), ('PH-NCO', 'PH-12'), ('PH-SUK', 'PH-12'), ('PH-AGN', 'PH-13'),
  ('PH-AGS', 'PH-13'), ('PH-DIN', 'PH-13'), ('PH-SUN', 'PH-13'), ('PH-SUR', 'PH-13'), ('PH-LAS', 'PH-14'), ('PH-MGN', 'PH-14'),
  ('PH-MGS', 'PH-14'), ('PH-SLU', 'PH-14'), ('PH-TAW', 'PH-14'), ('PH-ABR', 'PH-15'), ('PH-APA', 'PH-15'), ('PH-BEN', 'PH-15'),
  ('PH-IFU', 'PH-15'), ('PH-KAL', 'PH-15'), ('PH-MOU', 'PH-15'), ('PH-BTG', 'PH-40'), ('PH-CAV', 'PH-40'), ('PH-LAG', 'PH-40'),
  ('PH-QUE', 'PH-40'), ('PH-RIZ', 'PH-40'), ('PH-MAD', 'PH-41'), ('PH-MDC', 'PH-41'), ('PH-MDR', 'PH-41'), ('PH-PLW', 'PH-41'),
  ('PH-ROM', 'PH-41'), ('RS-25', 'RS-KM'), ('RS-26', 'RS-KM'), ('RS-27', 'RS-KM'), ('RS-28', 'RS-KM'), ('RS-29', 'RS-KM'),
  ('RS-01', 'RS-VO'), ('RS-02', 'RS-VO'), ('RS-03', 'RS-VO'), ('RS-04', 'RS-VO'), ('RS-05', 'RS-VO'), ('RS-06', 'RS-VO'),
  ('RS-07', 'RS-VO'), ('UG-101', 'UG-C'), ('UG-102', 'UG-C'), ('UG-103', 'UG-C'), ('UG-104', 'UG-C'), ('UG-105', 'UG-C'),
  ('UG-106', 'UG-C'), ('UG-107', 'UG-C'), ('UG-108', 'UG-C'), ('UG-109', 'UG-C'), ('UG-110', 'UG-C'), ('UG-111', 'UG-C'),
  ('UG-112', 'UG-C'), ('UG-113', 'UG-C'), ('UG-114', 'UG-C'), ('UG-115', 'UG-C'), ('UG-116', 'UG-C'), ('UG-117', 'UG-C'),
  ('UG-118', 'UG-C'), ('UG-119', 'UG-C'), ('UG-120', 'UG-C'), ('UG-121', 'UG-C'), ('UG-122', 'UG-C'), ('UG-123', 'UG-C'),
  ('UG-124', 'UG-C'), ('UG-125', 'UG-C'), ('UG-126', 'UG-C'), ('UG-201', 'UG-E'), ('UG-202', 'UG-E'), ('UG-203', 'UG-E'),
  ('UG-204', 'UG-E'), ('UG-205', 'UG-E'), ('UG-206', 'UG-E'), ('UG-207', 'UG-E'), ('UG-208', 'UG-E'), ('UG-209', 'UG-E'),
  ('UG-210', 'UG-E'), ('UG-211', 'UG-E'), ('UG-212', 'UG-E'), ('UG-213', 'UG-E'), ('UG-214', 'UG-E'), ('UG-215', 'UG-E'),
  ('UG-216', 'UG-E'), ('UG-217', 'UG-E'), ('UG-218', 'UG-E'), ('UG-219', 'UG-E'), ('UG-220', 'UG-E'), ('UG-221', 'UG-E'),
  ('UG-222', 'UG-E'), ('UG-223', 'UG-E'), ('UG-224', 'UG-E'), ('UG-225', 'UG-E'), ('UG-226', 'UG-E'), ('UG-227', 'UG-E'),
  ('UG-228', 'UG-E'), ('UG-229', 'UG-E'), ('UG-230', 'UG-E'), ('UG-231', 'UG-E'), ('UG-232', 'UG-E'), ('UG-233', 'UG-E'),
  ('UG-234', 'UG-E'), ('UG-235', 'UG-E'), ('UG-236', 'UG-E'), ('UG-237', 'UG-E'), ('UG-301', 'UG-N'), ('UG-302', 'UG-N'),
  ('UG-303', 'UG-N'), ('UG-304', 'UG-N'), ('UG-305', 'UG-N'), ('UG-306', 'UG-N'), ('UG-307', 'UG-N'), ('UG-308', 'UG-N'),
  ('UG-309', 'UG-N'), ('UG-310', 'UG-N'), ('UG-311', 'UG-N'), ('UG-312', 'UG-N'), ('UG-313', 'UG-N'), ('UG-314', 'UG-N'),
  ('UG-315', 'UG-N'), ('UG-316', 'UG-N'), ('UG-317', 'UG-N'), ('UG-318', 'UG-N'), ('UG-319', 'UG-N'), ('UG-320', 'UG-N'),
  ('UG-321', 'UG-N'), ('UG-322', 'UG-N'), ('UG-323', 'UG-N'), ('UG-324', 'UG-N'), ('UG-325', 'UG-N'), ('UG-326', 'UG-N'),
  ('UG-327', 'UG-N'), ('UG-328', 'UG-N'), ('UG-329', 'UG-N'), ('UG-330', 'UG-N'), ('UG-331', 'UG-N'), ('UG-332', 'UG-N'),
  ('UG-333', 'UG-N'), ('UG-334', 'UG-N'), ('UG-335', 'UG-N'), ('UG-336', 'UG-N'), ('UG-337', 'UG-N'), ('UG-401', 'UG-W'),
  ('UG-402', 'UG-W'), ('UG-403', 'UG-W'), ('UG-404', 'UG-W'), ('UG-405', 'UG-W'), ('UG-406', 'UG-W'), ('UG-407', 'UG-W'),
  ('UG-408', 'UG-W'), ('UG-409', 'UG-W'), ('UG-410', 'UG-W'), ('UG-411', 'UG-W'), ('UG-412', 'UG-W'), ('UG-413', 'UG-W'),
  ('UG-414', 'UG-W'), ('UG-415', 'UG-W'), ('UG-416', 'UG-W'), ('UG-417', 'UG-W'), ('UG-418', 'UG-W'), ('UG-419', 'UG-W'),
  ('UG-420', 'UG-W'), ('UG-421', 'UG-W'), ('UG-422', 'UG-W'), ('UG-423', 'UG-W'), ('UG-424', 'UG-W'), ('UG-425', 'UG-W'),
  ('UG-426', 'UG-W'), ('UG-427', 'UG-W'), ('UG-428', 'UG-W'), ('UG-429', 'UG-W'), ('UG-430', 'UG-W'), ('UG-431', 'UG-W'),
  ('UG-432', 'UG-W'), ('UG-433', 'UG-W'), ('UG-434', 'UG-W'), ('UG-435', 'UG-W');
