CREATE INDEX referral_record_packages ON referral_record (recorded_at) WHERE kind = 'package';
