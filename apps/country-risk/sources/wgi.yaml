# yaml-language-server: $schema=source.schema.json
# The long file of all years; each release restates them all, so the release is the edition. Higher is BETTER. Its "code" is not always
# ISO. Since the 2025 revision there are no percentile ranks, so they are derived from the estimates. The new score from 0 to 100 is not a
# rank and is never read: it would make dozens of economies look safer.
source: wgi
title: Worldwide Governance Indicators, the full data set
publisher: World Bank WGI
licence: CC BY 4.0
address: https://www.worldbank.org/en/publication/worldwide-governance-indicators
edition: given
period: { column: year, as: year }
missing: ['..']
rows: { atLeast: 450 }
layouts:
  - format: xlsx
    sheet: '.'
    columns: &columns { code: code, year: year, indicator: indicator, rank: pctrank, lower: pctranklower, upper: pctrankupper }
  - format: csv
    columns: *columns
  - format: xlsx
    sheets: [pv, rl, cc]
    # Later columns hold third parties' source data.
    firstColumns: 16
    columns: &estimates
      code: [Economy (code), code]
      year: [Year, year]
      indicator: [Governance dimension, indicator]
      estimate: ['Governance estimate (approx. -2.5 to +2.5)', estimate]
  - format: xlsx
    sheet: '.'
    columns: *estimates
  - format: csv
    columns: *estimates
country:
  from: [{ column: code, scheme: alpha3 }]
  codes: { ADO: AD, KSV: XK, ROM: RO, TMP: TL, WBG: PS, ZAR: CD }
  leaveOut: ['^ANT$']
values:
  - indicator: wgi-political-stability
    column: rank
    rankOf: &estimate { column: estimate, range: [-5, 5] }
    where: { indicator: pv }
    direction: higher-is-better
    unit: percentile
  - indicator: wgi-rule-of-law
    column: rank
    rankOf: *estimate
    where: { indicator: rl }
    direction: higher-is-better
    unit: percentile
  - indicator: wgi-control-of-corruption
    column: rank
    rankOf: *estimate
    where: { indicator: cc }
    direction: higher-is-better
    unit: percentile
checks:
  - { kind: one-of, column: indicator, values: [va, pv, ge, rq, rl, cc] }
  # A rank outside its own margin of error stands in the wrong column.
  - { kind: between, column: rank, lower: lower, upper: upper }
