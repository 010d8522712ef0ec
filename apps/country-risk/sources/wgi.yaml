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
  # The API answers with [paging, records]. An economy without an estimate has the value null.
  - format: json
    records: '1.*'
    skipRows: { estimate: '^$' }
    columns:
      code: countryiso3code
      name: country.value
      year: date
      indicator: { from: indicator.id, extract: '^GOV_WGI_([A-Z]{2})\.EST$', lower: true }
      estimate: value
country:
  # The API gives nine economies a name and no code.
  from: [{ column: code, scheme: alpha3 }, { column: name, scheme: name }]
  names: { 'Taiwan, China': TW, 'Jersey, Channel Islands': JE }
  codes: { ADO: AD, KSV: XK, ROM: RO, TMP: TL, WBG: PS, ZAR: CD }
  leaveOut: ['^ANT$', '^Netherlands Antilles']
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
  # A rank outside its own margin of error indicates a wrong column.
  - { kind: between, column: rank, lower: lower, upper: upper }
fetch:
  url: https://api.worldbank.org/v2/country/all/indicator/GOV_WGI_PV.EST;GOV_WGI_RL.EST;GOV_WGI_CC.EST
  # mrv: the most recent year only.
  query: { source: '3', format: json, mrv: '1', per_page: '1000' }
  everyMinutes: 1440
  paging: { by: page, parameter: page, records: '1', count: 0.pages }
