INSERT INTO core_safeguard (code, effect, lift, in_every_rulebook) VALUES ('SG-52', 'blocks', 'none', false);
