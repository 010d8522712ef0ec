-- Requests for support in the host country. Their authority is '(host)', which no organisation can be called.
ALTER TABLE support_request
  ADD COLUMN host jsonb,
  ADD CONSTRAINT support_request_host CHECK ((host IS NOT NULL) = (authority = '(host)'));
COMMENT ON COLUMN support_request.host IS 'Terms of a request in the host country; earliest and latest are then its days of service. Null: for a return';

CREATE INDEX support_case_open_host ON support_case (case_ref) WHERE authority = '(host)' AND phase = 'open';
