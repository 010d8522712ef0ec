# yaml-language-server: $schema=source.schema.json
# Two releases a year: the version, not the year, is the key. Higher is worse in every column, "Lack of …" included. Names differ from
# ISO, so only ISO3 is read. Age runs from the release.
source: inform-risk
title: INFORM Risk Index, the workbook
publisher: INFORM Risk Index (European Commission JRC, IASC)
licence: CC BY 4.0
address: https://drmkc.jrc.ec.europa.eu/inform-index
edition:
  sheet: About
  title: '^(?:Mid )?\d{4}(?: \d(?:st|nd|rd|th) edition)?$'
  release: '^(\d{1,2}) ([A-Z][a-z]+) (\d{4}) v\.? ?(\d+\.\d+\.\d+)'
period: { release: true }
# The dates are as users of the data report them.
knownEditions:
  - { edition: 2026 v0.7.2, referenceEnd: '2026-03-31' }
  - { edition: Mid 2026 v0.7.3, referenceEnd: '2026-09-01' }
missing: [x]
once: [iso3]
rows: { atLeast: 150, atMost: 260 }
layouts:
  - format: xlsx
    sheet: '^INFORM Risk (?:Mid )?\d{4} \(a-z\)$'
    # The row of units below the header.
    skipRows: { iso3: '^\(a-z\)$' }
    columns:
      iso3: ISO3
      risk: INFORM RISK
      class: RISK CLASS
      hazard: HAZARD & EXPOSURE
      vulnerability: VULNERABILITY
      coping: LACK OF COPING CAPACITY
      conflict: Current Conflict Intensity
      care: Access to health care
country:
  from: [{ column: iso3, scheme: alpha3 }]
values:
  - { indicator: inform-risk-class, column: class, direction: higher-is-worse, unit: class }
  - { indicator: inform-conflict-intensity, column: conflict, direction: higher-is-worse, unit: score 0 to 10 }
  - { indicator: inform-access-to-health-care, column: care, direction: higher-is-worse, unit: score 0 to 10 }
# Detects a shifted, swapped or rescaled column by comparing it with its calculation sheet and its components.
checks:
  - { kind: same-as, column: conflict, sheet: Hazard & Exposure, key: B, header: Current Conflict Intensity, tolerance: 0.051 }
  - { kind: same-as, column: care, sheet: Lack of Coping Capacity, key: B, header: Access to health care Index, tolerance: 0.051 }
  - { kind: within, columns: [risk, hazard, vulnerability, coping], range: [0, 10] }
  # Scores are rounded to one decimal, so the cube root of their product may be off by this.
  - { kind: geometric-mean, column: risk, of: [hazard, vulnerability, coping], tolerance: 0.11 }
  - { kind: ordered-classes, column: class, by: risk, order: [Very Low, Low, Medium, High, Very High] }
