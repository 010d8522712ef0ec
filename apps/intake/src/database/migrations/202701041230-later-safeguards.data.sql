INSERT INTO core_safeguard (code, effect, lift, in_every_rulebook)
VALUES ('SG-47', 'absolute-bar', 'none', false), ('SG-48', 'senior-review', 'senior-note', false),
  ('SG-49', 'senior-review', 'senior-note', false), ('SG-50', 'senior-review', 'senior-note', false), ('SG-51', 'advisory', 'none', false);
