# Administrative model. The choice of keeper and the mapping to statuses are this project's. Not legal advice.
title: United Kingdom
state: GB
timeZone: Europe/London
# There are two competent authorities. List this file once for each in installation.yaml.
keeper: authority
bodies:
  authority: { title: Competent authority, kind: other-government }
referrers: [police, immigration, labour-inspectorate, social-services, ngo]
steps:
  - { id: initial, title: Reasonable grounds decision, by: [authority], after: referral, within: 5wd, gives: reasonable-grounds }
  - { id: final, title: Conclusive grounds decision, by: [authority], after: initial, notBefore: 30d, gives: confirmed }
# The Act counts the day of the decision, so this minimum ends one day later than the law requires.
reflection: { from: initial, minimum: 30d, until: final }
# Reconsideration was withdrawn on 17 September 2025 for some people facing removal. This file keeps it for everybody.
review: { by: authority, within: 30d }
# Section 63 ends the protection from removal. Here it is only recorded: article 10(2) of CETS 197 has no such exception.
disqualification: [public-order, bad-faith]
remedies:
  - { route: state-fund, limit: 2y }
  - { route: civil, limit: 3y }
  # It was three months less a day. Six months were expected from October 2026; the commencement was not checked.
  - { route: labour, limit: 6m, formerLimit: 3m }
checklist: {}
unverified: [remedies.labour]
sources:
  - Nationality and Borders Act 2022, sections 61 and 63
  - Employment Rights Act 2025, section 152
  - Home Office referral form (github.com/UKHomeOffice/modern-slavery)
  - Anti-Slavery International, Modern Slavery Reconsiderations Fact Sheet
  - gov.uk/compensation-victims-modern-slavery-human-trafficking
