# yaml-language-server: $schema=source.schema.json
# The feed's Country-Tag mixes ISO and FIPS codes (NS is Suriname). Only the link holds the ISO code.
source: travel-us
title: Travel advisories of the United States
publisher: US State Department
licence: public domain
address: https://travel.state.gov/_res/rss/TAsTWs.xml
edition: given
period: { given: true }
# These values mark a destination without its own level. Any other text without a level is an error.
missing: ['', Other, See Summaries]
alive: { column: updated, withinDays: 60, values: 2 }
layouts:
  - format: xml
    records: rss.channel.item
    columns: &entry
      iso3: { from: [link, Link], extract: 'destination\.([a-z]{3})\.html$' }
      # Several pages can share one title, and then only the link says which place a level is for.
      page: { from: [link, Link], extract: '/(china|hong-kong|macau|[Gg]aza|west-bank)(?:-travel-advisory\d*)?\.html$', lower: true }
      name: { from: [title, Title], extract: '^(.*?)(?:(?: Travel Advisory| - See Summaries)? - (?:Level \d: .*|Other)| - See Summaries)$' }
      # A title that does not end in a level is kept whole and fails as a level, so no advisory is silently lost.
      level: { from: [title, Title], extract: '^(?:.* - )?(.*)$' }
      updated: [pubDate, Updated, Published]
  # https://cadataapi.state.gov/api/TravelAdvisories: the same entries as a list, with capitalised names.
  - { format: json, records: '', columns: *entry }
  - format: csv
    columns: { iso3: { from: iso3, optional: true }, name: destination, level: risk_level, updated: last_updated_advisory }
country:
  from: [{ column: iso3, scheme: alpha3, upper: true }, { column: page, scheme: name }, { column: name, scheme: name }]
  codes: { XQX: BQ }
  names:
    {
      china: CN,
      hong-kong: HK,
      macau: MO,
      gaza: PS,
      west-bank: PS,
      Micronesia: FM,
      'Mainland China, Hong Kong & Macau': [CN, HK, MO],
      Gaza: PS,
      West Bank: PS,
      Kingdom of Denmark: DK,
      French Saint Martin: MF,
      Saba and Sint Eustatius: BQ,
      Saint Barthelemy: BL,
      Côte d’Ivoire: CI,
      São Tomé and Príncipe: ST,
    }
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
