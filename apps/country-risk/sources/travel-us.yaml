# yaml-language-server: $schema=source.schema.json
# The feed's Country-Tag mixes ISO and FIPS codes (NS is Suriname there): the ISO code stands in the link only.
source: travel-us
title: Travel advisories of the United States
publisher: US State Department
licence: public domain
address: https://travel.state.gov/_res/rss/TAsTWs.xml
edition: given
period: { given: true }
# A destination without a level of its own; a text of the feed without one is broken, not missing.
missing: ['', Other]
alive: { column: updated, withinDays: 60, values: 2 }
layouts:
  - format: xml
    records: rss.channel.item
    columns:
      iso3: { from: link, extract: 'destination\.([a-z]{3})\.html$' }
      name: { from: title, extract: '^(.*?)(?: Travel Advisory| - See Summaries)? - (?:Level \d: .*|Other)$' }
      # What does not end in a level stands for itself, and is none: an advisory is never lost in silence.
      level: { from: title, extract: '^(?:.* - )?(.*)$' }
      updated: pubDate
  - format: csv
    columns: { iso3: { from: iso3, optional: true }, name: destination, level: risk_level, updated: last_updated_advisory }
country:
  from: [{ column: iso3, scheme: alpha3, upper: true }, { column: name, scheme: name }]
  names: { Micronesia: FM, 'Mainland China, Hong Kong & Macau': [CN, HK, MO] }
values:
  - indicator: travel-warning-us
    column: level
    combine: worst
    direction: higher-is-worse
    unit: level 1 to 4
    classes:
      'Level 1: Exercise Normal Precautions': 1
      'Level 2: Exercise Increased Caution': 2
      'Level 3: Reconsider Travel': 3
      'Level 4: Do Not Travel': 4
fetch: { url: 'https://travel.state.gov/_res/rss/TAsTWs.xml', everyMinutes: 60 }
