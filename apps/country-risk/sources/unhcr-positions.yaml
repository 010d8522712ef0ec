# yaml-language-server: $schema=source.schema.json
# A compiled list: UNHCR publishes its positions as documents only. What nobody verified, or is a framework rather than a position, is
# reported as unknown, which is read as maybe. An advisory ends by an act only.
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
