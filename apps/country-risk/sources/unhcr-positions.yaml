# yaml-language-server: $schema=source.schema.json
# A compiled list, because UNHCR publishes its positions only as documents. An unverified entry or a mere framework is reported as
# unknown, and treated as possible. An advisory ends only by an explicit action.
source: unhcr-positions
title: UNHCR positions on returns, compiled list
publisher: UNHCR
licence: facts
address: https://www.refworld.org/
edition: given
looksUp: { indicator: advisories-looked-up, leastCountries: 5 }
period: { given: true }
layouts:
  - format: csv
    columns: { iso3: iso3, kind: document_type, title: title, date: document_date, verification: verification }
country:
  from: [{ column: iso3, scheme: alpha3 }]
flags:
  - flag: nonReturnAdvisory
    # The least certain of the two.
    values:
      - column: kind
        classes:
          non_return_advisory: 'yes'
          position_on_returns: 'yes'
          position_on_voluntary_returns: 'yes'
          return_framework: unknown
          international_protection_considerations: unknown
      - column: verification
        classes: { verified: 'yes', corroborated: 'yes', unverified_knowledge: unknown }
    key: [iso3, title]
    text: [title]
    days: [{ column: date, as: [day, month] }]
