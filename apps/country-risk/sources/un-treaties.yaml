# yaml-language-server: $schema=source.schema.json
# A ZIP of the participation tables of the seven treaties, one file each. A State named in any of them that has no date of ratification,
# accession, acceptance, approval or succession in a group of them misses that treaty. A signature alone is none. A State named in none,
# and every territory, has no figure. Age runs from the day the list was checked.
source: un-treaties
title: Participation in six human-rights treaties
publisher: United Nations Treaty Collection
licence: facts
address: https://treaties.un.org/
edition: given
period: { given: true }
rows: { atLeast: 900, atMost: 2500 }
layouts:
  - format: csv
    # The Refugee Convention or its 1967 Protocol, one of them is enough.
    files: ['un_18-12-a\.csv$', 'un_4-4\.csv$', 'un_4-9\.csv$', 'un_4-11\.csv$', 'un_4-8\.csv$', 'un_5-2\.csv$', 'un_5-5\.csv$']
    columns: { participant: Participant, party: '/^(?=.*(?:Ratification|Accession|Succession\(d\)))(?!Signature)(.*)$/' }
country:
  from: [{ column: participant, scheme: name }]
  names: { Congo: CG }
  leaveOut: ['^European Union$', '^European Community$']
values:
  - indicator: missing-treaties
    direction: higher-is-worse
    unit: treaties
    column: party
    missingOf:
      - ['un_18-12-a\.csv$']
      - ['un_4-4\.csv$']
      - ['un_4-9\.csv$']
      - ['un_4-11\.csv$']
      - ['un_4-8\.csv$']
      - ['un_5-2\.csv$', 'un_5-5\.csv$']
    treaties: [palermo-protocol, iccpr, cat, crc, cedaw, refugee-convention]
    party: '^\d{1,2} [A-Z][a-z]{2} \d{4}(?: (?:a|A|AA|d|c))?$'
