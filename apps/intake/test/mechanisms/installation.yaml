# Every shipped mechanism in one service, for the tests.
mechanisms:
  - id: gb
    use: GB
    bodies: { authority: authority-north }
    holidays: [2027-03-26, 2027-03-29]
  - id: be
    use: BE
    bodies: { centre: authority-north, prosecutor: prosecution-office }
  - id: ge
    use: GE
    dutyNumber: '+995 32 000 00 00'
    bodies: { state-fund: authority-north, mobile-group: authority-north, permanent-group: authority-north }
  - id: template
    use: template
    bodies: { authority: authority-north }
  - id: de
    use: DE
    bodies: { returning-authority: authority-north }
referrers: { ngo-outreach: ngo, labour-inspectorate: labour-inspectorate }
