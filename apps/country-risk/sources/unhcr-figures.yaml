# yaml-language-server: $schema=source.schema.json
# Refugee Data Finder, by country of origin. "-" is a suppressed small number, not a zero. A row with only dashes has no figure, but any
# number in the row counts.
source: unhcr-figures
title: UNHCR Refugee Data Finder, persons of concern by origin
publisher: UNHCR
licence: CC BY 4.0
address: https://www.unhcr.org/refugee-statistics/
edition: given
period: { column: year, as: year }
missing: ['-']
layouts:
  - format: csv
    columns:
      year: Year
      origin: Country of Origin ISO
      refugees: Refugees
      asylumSeekers: Asylum-seekers
      others: { from: Other people in need of international protection, optional: true }
  - format: json
    records: items.*
    columns: { year: year, origin: coo_iso, refugees: refugees, asylumSeekers: asylum_seekers, others: oip }
country:
  from: [{ column: origin, scheme: alpha3 }]
  # Stateless, Tibetan, unknown: no destination of a return.
  leaveOut: ['^(XXA|TIB|UNK)$']
values:
  - indicator: displaced-per-thousand
    columns: [refugees, asylumSeekers]
    # Most displaced Venezuelans are counted here. Older files lack the column.
    plus: [others]
    combine: sum
    per: { indicator: population, times: 1000 }
    direction: higher-is-worse
    unit: persons per 1 000 inhabitants
fetch:
  url: https://api.unhcr.org/population/v1/population/
  query: { coo_all: 'true', cf_type: ISO, limit: '1000' }
  everyMinutes: 1440
  # Year-end figures appear in June. Until then the API gives mid-year figures under the same year, which would count as six months newer.
  year: { parameter: year, afterMonths: 6 }
  paging: { by: page, parameter: page, records: items, count: maxPages }
