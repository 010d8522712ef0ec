# yaml-language-server: $schema=source.schema.json
# Invented, marked as such by their publisher and licence. They count only in demonstration mode, and only where real values are
# missing or stale.
source: demonstration
title: Invented values for demonstrations, as of the day they are loaded
publisher: demonstration
licence: { column: licence }
address: { column: source }
edition: { column: edition }
period: { given: true }
layouts:
  - format: csv
    onlyThese: true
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
