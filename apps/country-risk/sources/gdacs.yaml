# yaml-language-server: $schema=source.schema.json
# Red is a crisis, Orange is a possible one, and Green ends earlier alerts for the same event. An event at sea names no country. A Red
# event that is no longer current still counts as a past crisis.
source: gdacs
title: GDACS alert feed
publisher: GDACS (European Commission JRC, UN OCHA)
licence: free with attribution
address: https://www.gdacs.org/xml/rss.xml
edition: given
looksUp: { indicator: disasters-looked-up, leastCountries: 10 }
period: { given: true }
# The feed changes daily. A frozen copy would otherwise count as a fresh check of every country.
alive: { column: updated, withinDays: 14 }
layouts:
  - format: xml
    records: rss.channel.item
    columns:
      iso3: { from: 'gdacs:iso3', optional: true }
      country: { from: 'gdacs:country', optional: true }
      type: { from: 'gdacs:eventtype', optional: true }
      event: { from: 'gdacs:eventid', optional: true }
      level: { from: 'gdacs:alertlevel', optional: true }
      current: { from: 'gdacs:iscurrent', optional: true }
      from: { from: 'gdacs:fromdate', optional: true }
      updated: { from: [pubDate, 'gdacs:fromdate'], optional: true }
      title: title
  # GeoJSON. Each event has one centroid; the other features are its outlines and tracks.
  - format: json
    records: features.*
    skipRows: { shape: '^(?!Point_Centroid$).' }
    columns:
      shape: { from: properties.Class, optional: true }
      iso3: { from: properties.iso3, optional: true }
      country: properties.country
      type: properties.eventtype
      event: properties.eventid
      level: properties.alertlevel
      current: { from: properties.iscurrent, optional: true }
      from: properties.fromdate
      # Not `todate`: for a flood it can be a forecast.
      updated: [properties.datemodified, properties.fromdate]
      title: [properties.htmldescription, properties.name]
country:
  from: [{ column: country, scheme: name }, { column: iso3, scheme: alpha3 }]
  many: ','
  leaveOutEmpty: true
  # The feed also names seas, ridges and islands.
  reportUnknown: true
flags:
  - flag: crisisEvent
    values:
      - { column: level, classes: { Red: 'yes', Orange: unknown, Green: ended } }
      - { column: current, classes: { 'true': 'yes', 'false': over } }
    key: [type, event]
    text: [title]
    days: [{ column: from, as: [http-date, day] }]
fetch: { url: 'https://www.gdacs.org/xml/rss.xml', everyMinutes: 15 }
