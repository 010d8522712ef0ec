# yaml-language-server: $schema=source.schema.json
# A table that an analyst fills in when a publisher offers no readable file. Each row cites its source.
source: analyst-table
title: Table of values with their sources, filled in by an analyst
publisher: { column: publisher }
licence: { column: licence }
address: { column: source }
edition: { column: edition }
period: { column: reference_end, as: day, text: reference_period }
keep: all
layouts:
  - format: csv
    typedByHand: true
    columns:
      country: country
      region: region
      indicator: indicator
      value: value
      publisher: publisher
      edition: edition
      reference_period: reference_period
      reference_end: reference_end
      licence: licence
      source: source
country:
  from: [{ column: country, scheme: alpha2 }]
values:
  - indicator: { column: indicator }
    column: value
checks:
  - { kind: no-region, column: region }
