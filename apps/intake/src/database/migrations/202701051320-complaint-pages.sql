CREATE INDEX complaint_unanswered_of_card ON complaint (card_id, received_at, complaint_id) WHERE kind = 'complaint' AND has_news;

DROP INDEX complaint_entry_of_complaint;
CREATE INDEX complaint_entry_of_complaint ON complaint_entry (complaint_id, recorded_at, entry_id);
