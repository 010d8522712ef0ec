# yaml-language-server: $schema=source.schema.json
# Advice for the publisher's own travellers: never a proof of safety for a returned person. The level of the whole country.
source: travel-ca
title: Travel advisories of Canada
publisher: Government of Canada
licence: OGL-Canada
address: https://travel.gc.ca/travelling/advisories
edition: given
# From the last unchanged check: the day the file was fetched.
period: { given: true }
alive: { column: updated, withinDays: 60, values: 2 }
layouts:
  - {
      format: json,
      records: data.*,
      columns:
        &state { iso2: country-iso, name: { from: country-eng, optional: true }, level: advisory-state, updated: date-published.date },
    }
  - {
      format: json,
      records: data,
      columns:
        {
          iso2: country-iso,
          name: { from: eng.name, optional: true },
          level: advisory-state,
          updated: { from: metadata.generated.date, optional: true },
        },
      single: true,
    }
  - format: csv
    columns: { iso2: { from: country-iso, optional: true }, name: destination, level: risk_level, updated: last_updated }
country:
  from: [{ column: iso2, scheme: alpha2 }, { column: name, scheme: name }]
  names: { Saint Martin: MF }
  # Parts of a country: the Canary Islands, and regions such as the Azores.
  leaveOut: ['^IC$', '^[A-Z]{2}-']
values:
  - indicator: travel-warning-ca
    column: level
    combine: worst
    direction: higher-is-worse
    unit: level 0 to 3
    classes: &ca
      '0': 0
      '1': 1
      '2': 2
      '3': 3
      Take normal security precautions: 0
      Take normal security precautions (with regional advisories): 0
      Exercise a high degree of caution: 1
      Exercise a high degree of caution (with regional advisories): 1
      Avoid non-essential travel: 2
      Avoid non-essential travel (with regional advisories): 2
      Avoid all travel: 3
fetch: { url: 'https://data.international.gc.ca/travel-voyage/index-alpha-eng.json', everyMinutes: 60 }
