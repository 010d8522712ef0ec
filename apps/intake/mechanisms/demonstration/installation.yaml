# The demonstration runs Georgia's mechanism with invented organisations. Law enforcement has no account and answers by link.
mechanisms:
  - id: ge
    use: GE
    dutyNumber: '+44 20 7946 0958'
    bodies: { state-fund: authority-north, mobile-group: authority-north, permanent-group: authority-north }
referrers: { ngo-outreach: ngo, labour-inspectorate: labour-inspectorate }
