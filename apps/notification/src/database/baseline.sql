-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE alert (
  alert_id uuid PRIMARY KEY,
  version integer NOT NULL DEFAULT 1,
  dedupe_key text NOT NULL,
  code text NOT NULL,
  severity text NOT NULL CONSTRAINT alert_severity CHECK (severity IN ('info', 'warning', 'high', 'critical')),
  case_ref uuid,
  country text,
  due_at timestamptz,
  reasons text[] NOT NULL,
  audience jsonb NOT NULL,
  state text NOT NULL DEFAULT 'open' CONSTRAINT alert_state CHECK (state IN ('open', 'acknowledged', 'closed')),
  raised_at timestamptz NOT NULL,
  acknowledge_by timestamptz,
  acknowledged_at timestamptz,
  acknowledged_by text,
  acknowledged_organisation text,
  closed_at timestamptz,
  escalations integer NOT NULL DEFAULT 0,
  escalated_to text,
  is_group boolean NOT NULL DEFAULT false,
  group_id uuid REFERENCES alert (alert_id),
  storm_key text,
  still_at timestamptz,
  authority text,
  said_again jsonb,
  joined_version integer NOT NULL DEFAULT 0,
  is_call_put_off boolean NOT NULL DEFAULT false,
  CONSTRAINT alert_group CHECK (NOT is_group OR group_id IS NULL),
  CONSTRAINT alert_acknowledged CHECK (state <> 'acknowledged' OR acknowledged_by IS NOT NULL)
);
CREATE UNIQUE INDEX alert_once ON alert (dedupe_key) WHERE state <> 'closed';
CREATE INDEX alert_acknowledge_by ON alert (acknowledge_by) WHERE state = 'open' AND acknowledge_by IS NOT NULL;
CREATE INDEX alert_member ON alert (group_id, raised_at, alert_id) WHERE group_id IS NOT NULL;
CREATE INDEX alert_group_not_closed ON alert (alert_id) WHERE is_group AND state <> 'closed';
CREATE INDEX alert_deadline ON alert (coalesce(due_at, acknowledge_by), alert_id) WHERE state <> 'closed' AND group_id IS NULL
  AND coalesce(due_at, acknowledge_by) IS NOT NULL;
CREATE INDEX alert_storm_key ON alert (storm_key, raised_at) WHERE group_id IS NULL AND state = 'open';
CREATE INDEX alert_of_case ON alert (case_ref, raised_at) WHERE case_ref IS NOT NULL;
CREATE INDEX alert_member_not_closed ON alert (group_id) WHERE group_id IS NOT NULL AND state <> 'closed';
CREATE INDEX alert_raised_again ON alert (dedupe_key) WHERE state <> 'closed' AND still_at > raised_at;
CREATE INDEX alert_taken_on ON alert (code) WHERE state = 'acknowledged';
CREATE INDEX alert_call_put_off ON alert (dedupe_key) WHERE is_call_put_off AND state = 'acknowledged';

CREATE TABLE storm (
  storm_key text PRIMARY KEY,
  count integer NOT NULL,
  last_at timestamptz NOT NULL,
  group_id uuid REFERENCES alert (alert_id)
);
CREATE INDEX storm_last ON storm (last_at);

CREATE TABLE alert_audience (
  tag text NOT NULL,
  raised_at timestamptz NOT NULL,
  alert_id uuid NOT NULL REFERENCES alert (alert_id),
  severity text NOT NULL,
  is_in_group boolean NOT NULL DEFAULT false,
  is_settled boolean NOT NULL DEFAULT false,
  PRIMARY KEY (tag, raised_at, alert_id)
);
CREATE INDEX alert_audience_alert ON alert_audience (alert_id);
CREATE INDEX alert_audience_listed ON alert_audience (tag, raised_at, alert_id) WHERE NOT is_in_group;
CREATE INDEX alert_audience_urgent ON alert_audience (tag, raised_at, alert_id) WHERE severity <> 'info' AND NOT is_in_group;
CREATE INDEX alert_audience_open ON alert_audience (tag, raised_at, alert_id) WHERE NOT is_settled AND NOT is_in_group;
COMMENT ON COLUMN alert_audience.is_in_group IS
  'Only ever true of a member of a group. A member without it costs a list time, nothing else.';
COMMENT ON COLUMN alert_audience.is_settled IS 'Never true of an open alert. Any other without it costs a list time, nothing else.';

CREATE TABLE attention_cleared (
  dedupe_key text PRIMARY KEY,
  cleared_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL
);
CREATE INDEX attention_cleared_recorded ON attention_cleared (recorded_at);

CREATE TABLE webhook (
  webhook_id uuid PRIMARY KEY,
  organisation text NOT NULL,
  user_id text NOT NULL,
  roles text[] NOT NULL,
  url text NOT NULL,
  state text NOT NULL DEFAULT 'active' CONSTRAINT webhook_state CHECK (state IN ('active', 'disabled')),
  disabled_reason text,
  disabled_at timestamptz,
  created_at timestamptz NOT NULL,
  sealed_url bytea,
  CONSTRAINT webhook_disabled CHECK ((state = 'disabled') = (disabled_at IS NOT NULL)),
  CONSTRAINT webhook_one_address CHECK ((url = '') = (sealed_url IS NOT NULL))
);
CREATE INDEX webhook_of_organisation ON webhook (organisation, created_at, webhook_id);

CREATE TABLE webhook_secret (
  webhook_secret_id uuid PRIMARY KEY,
  webhook_id uuid NOT NULL REFERENCES webhook (webhook_id) ON DELETE CASCADE,
  sealed bytea NOT NULL,
  created_at timestamptz NOT NULL,
  expires_at timestamptz
);
CREATE INDEX webhook_secret_of ON webhook_secret (webhook_id);

CREATE TABLE recipient (
  user_id text NOT NULL,
  organisation text NOT NULL,
  language text NOT NULL,
  time_zone text NOT NULL,
  quiet_from integer,
  quiet_to integer,
  PRIMARY KEY (user_id, organisation),
  CONSTRAINT recipient_quiet CHECK ((quiet_from IS NULL) = (quiet_to IS NULL))
);

CREATE TABLE subscription (
  subscription_id uuid PRIMARY KEY,
  user_id text NOT NULL,
  organisation text NOT NULL,
  roles text[] NOT NULL,
  topics text[] NOT NULL,
  states text[] NOT NULL,
  min_severity text NOT NULL,
  country text,
  for_organisation text,
  channel text NOT NULL CONSTRAINT subscription_channel CHECK (channel IN ('in-app', 'email', 'sms', 'webhook')),
  address text,
  webhook_id uuid REFERENCES webhook (webhook_id) ON DELETE CASCADE,
  digest text NOT NULL DEFAULT 'immediate' CONSTRAINT subscription_digest CHECK (digest IN ('immediate', 'hourly', 'daily')),
  created_at timestamptz NOT NULL,
  CONSTRAINT subscription_address CHECK ((channel IN ('email', 'sms')) = (address IS NOT NULL)),
  CONSTRAINT subscription_webhook CHECK ((channel = 'webhook') = (webhook_id IS NOT NULL))
);
CREATE INDEX subscription_of_webhook ON subscription (webhook_id) WHERE webhook_id IS NOT NULL;
CREATE INDEX subscription_of_user ON subscription (user_id, organisation, created_at, subscription_id);

CREATE TABLE subscription_version (
  only_row boolean DEFAULT true PRIMARY KEY CHECK (only_row),
  version bigint NOT NULL
);

CREATE TABLE duty_contact (
  organisation text NOT NULL,
  role text NOT NULL CONSTRAINT duty_contact_of_organisation CHECK (role NOT IN ('representative', 'guardian', 'counsellor')),
  "position" integer NOT NULL,
  channel text NOT NULL CONSTRAINT duty_contact_channel CHECK (channel IN ('email', 'sms')),
  address text NOT NULL,
  language text NOT NULL,
  time_zone text NOT NULL,
  PRIMARY KEY (role, organisation, "position")
);

CREATE TABLE organisation_calendar (
  organisation text PRIMARY KEY,
  time_zone text NOT NULL,
  weekend integer[] NOT NULL,
  holidays date[] NOT NULL,
  version integer NOT NULL DEFAULT 1
);

CREATE TABLE calendar_feed (
  calendar_feed_id uuid PRIMARY KEY,
  user_id text NOT NULL,
  organisation text NOT NULL,
  roles text[] NOT NULL,
  created_at timestamptz NOT NULL,
  CONSTRAINT calendar_feed_once UNIQUE (user_id, organisation)
);

CREATE TABLE delivery (
  delivery_id uuid PRIMARY KEY,
  subscription_id uuid REFERENCES subscription (subscription_id) ON DELETE SET NULL,
  webhook_id uuid REFERENCES webhook (webhook_id) ON DELETE CASCADE,
  recipient text NOT NULL,
  occasion text NOT NULL,
  channel text NOT NULL,
  lane text NOT NULL,
  address text NOT NULL,
  language text NOT NULL,
  time_zone text NOT NULL,
  content jsonb NOT NULL,
  state text NOT NULL DEFAULT 'pending' CONSTRAINT delivery_state CHECK (state IN ('pending', 'collected', 'sent', 'digested', 'failed',
    'cancelled')),
  attempts integer NOT NULL DEFAULT 0,
  attempt_at timestamptz,
  last_failure text,
  created_at timestamptz NOT NULL,
  sent_at timestamptz,
  called_as jsonb,
  urgency smallint NOT NULL DEFAULT 2 CONSTRAINT delivery_urgency CHECK (urgency = ANY (ARRAY[0, 1, 2])),
  is_unheard boolean NOT NULL DEFAULT false,
  unanswered smallint NOT NULL DEFAULT 0,
  CONSTRAINT delivery_once UNIQUE (recipient, occasion),
  CONSTRAINT delivery_sent CHECK ((state = 'sent') = (sent_at IS NOT NULL))
);
CREATE INDEX delivery_digest ON delivery (attempt_at, subscription_id) WHERE state = 'collected';
CREATE INDEX delivery_of_subscription ON delivery (subscription_id) WHERE state IN ('pending', 'collected');
CREATE INDEX delivery_log ON delivery (webhook_id, created_at, delivery_id) WHERE webhook_id IS NOT NULL;
CREATE INDEX delivery_over ON delivery (created_at) WHERE state NOT IN ('pending', 'collected');
CREATE INDEX delivery_occasion ON delivery (occasion);
CREATE INDEX delivery_due ON delivery (lane, urgency, attempt_at) WHERE state = 'pending';
CREATE INDEX delivery_of_case ON delivery USING gin ((lower(jsonb_path_query_array(content,
  'strict $.**."caseRef"'::jsonpath)::text)::jsonb));

CREATE TABLE receiver (
  lane text PRIMARY KEY,
  failures integer NOT NULL,
  failing_since timestamptz,
  blocked_until timestamptz
);

CREATE TABLE account_presence (
  user_id text PRIMARY KEY,
  organisation text NOT NULL,
  roles text[] NOT NULL,
  seen_on date NOT NULL,
  absence_step smallint NOT NULL DEFAULT 0,
  absence_id uuid,
  removed_at timestamptz,
  token_issued double precision NOT NULL DEFAULT 0,
  CONSTRAINT account_presence_absence CHECK ((absence_step = 2) = (absence_id IS NOT NULL))
);
CREATE INDEX account_presence_of_organisation ON account_presence (organisation, seen_on);

CREATE TABLE erased_case (
  case_ref uuid PRIMARY KEY,
  left_of_case text NOT NULL CONSTRAINT erased_case_left CHECK (left_of_case IN ('facts', 'codes', 'nothing')),
  told_at timestamptz NOT NULL,
  reduced_at timestamptz
);
CREATE INDEX erased_case_due ON erased_case (told_at) WHERE reduced_at IS NULL;
CREATE INDEX erased_case_ended ON erased_case (reduced_at) WHERE left_of_case = 'nothing';

CREATE TABLE invited_now (
  case_ref uuid PRIMARY KEY,
  invited jsonb NOT NULL,
  said_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL
);
CREATE INDEX invited_now_recorded ON invited_now (recorded_at);

CREATE TABLE hand_over (
  case_ref uuid NOT NULL,
  former text NOT NULL,
  authority text NOT NULL,
  said_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT hand_over_once PRIMARY KEY (case_ref, said_at, former)
);

CREATE TABLE case_bar (
  case_ref uuid PRIMARY KEY,
  organisations text[] NOT NULL,
  said_at timestamptz NOT NULL
);

CREATE TABLE partner_out (
  organisation text PRIMARY KEY,
  is_out boolean NOT NULL,
  said_at timestamptz NOT NULL
);

-- The relay sends whatever the outbox holds. This stops anyone with one database password from sending another service's messages. Exchange
-- '' addresses a queue by name, for replays; CC and BCC are RabbitMQ's further routing keys.
ALTER TABLE outbox ADD CONSTRAINT outbox_own_voice CHECK (NOT headers ?| '{CC,BCC}'::text[] AND CASE exchange
  WHEN '' THEN routing_key = 'notification.events' ELSE (split_part(routing_key, '.', 1) = ANY ('{attention,alert,organisation}'::text[]))
  AND NOT routing_key IS DISTINCT FROM (headers ->> 'cloudEvents:type') END);

INSERT INTO subscription_version VALUES (true, 2);
