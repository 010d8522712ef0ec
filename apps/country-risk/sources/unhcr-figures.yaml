# yaml-language-server: $schema=source.schema.json
# Refugee Data Finder, by country of origin. "-" is a hidden small number, never a zero: a row of nothing else has no figure, and
# the number beside one still counts.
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
