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
    bodies: { state-fund: authority-north, mobile-group: authority-north, permanent-group: authority-north }
  - id: template
    use: template
    bodies: { authority: authority-north }
referrers: { ngo-outreach: ngo, labour-inspectorate: labour-inspectorate }
