# yaml-language-server: $schema=source.schema.json
# Alert and ongoing are a crisis; past and alert-archive were one; external is reported by others: maybe.
source: reliefweb
title: ReliefWeb disasters
publisher: UN OCHA ReliefWeb
licence: free with attribution
address: https://api.reliefweb.int/v2/disasters
edition: given
# The primary country and the GLIDE number name one country of a hurricane's five. Ask with fields[include][]=country.iso3.
looksUp: { indicator: disasters-looked-up, leastCountries: 40, allCountriesIn: countries }
period: { given: true }
# Every month has disasters, and every format names the month in their titles. An old list would otherwise count as a fresh check.
alive: { column: month, withinDays: 75 }
layouts:
  - format: json
    records: data.*
    columns:
      id: id
      name: fields.name
      status: fields.status
      glide: { from: fields.glide, optional: true }
      iso3: { from: [fields.country.*.iso3, fields.primary_country.iso3], optional: true }
      countries: { from: fields.country.*.iso3, optional: true }
      date: { from: [fields.date.event, fields.date.created], optional: true }
      month: { from: fields.name, extract: &month '((?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d{4})$', optional: true }
  - format: csv
    columns:
      id: ['#meta+id', id]
      name: ['#crisis+name', name]
      status: ['#status+name', status]
      glide: ['#crisis+code', glide]
      iso3: ['#country+code', country-iso3, '#country+primary+code', primary_country-iso3]
      countries: { from: ['#country+code', country-iso3], optional: true }
      date: ['#date+event', date-event]
      month: { from: ['#crisis+name', name], extract: *month, optional: true }
country:
  from:
    - { column: iso3, scheme: alpha3, upper: true }
    - { column: glide, scheme: alpha3, extract: '-([A-Z]{3})$' }
  # GLIDE numbers keep withdrawn codes.
  codes: { TMP: TL, ROM: RO, ZAR: CD, YUG: RS }
  # "World" stands among its countries.
  leaveOut: ['^WLD$']
  many: ','
  leaveOutEmpty: true
flags:
  - flag: crisisEvent
    values:
      - column: status
        classes: { alert: 'yes', ongoing: 'yes', external: unknown, past: over, alert-archive: over }
    key: [id]
    text: [name]
    # A drought of several years is dated on the day of the check, so earlier assessments do not count.
    days: [{ column: date, as: [day] }, { column: month, as: [month-name] }, { given: true }]
# The publisher allows 1 000 requests a day and requires an approved application name. The whole list has about five pages.
fetch:
  url: https://api.reliefweb.int/v2/disasters
  query:
    # Includes archived alerts, so that their end is reported.
    preset: analysis
    filter[field]: status
    filter[value][]: [alert, ongoing, past, alert-archive]
    filter[operator]: OR
    fields[include][]: [name, status, glide, country.iso3, date.event, date.created]
    # A disaster that is added between two requests does not shift the pages.
    sort[]: id:asc
    limit: '1000'
  everyMinutes: 60
  tokenParameter: appname
  paging: { by: offset, parameter: offset, records: data, count: totalCount }
