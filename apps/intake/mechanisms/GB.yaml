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
remedies:
  - { route: state-fund, limit: 2y }
  - { route: civil, limit: 3y }
  - { route: labour, limit: 3m }
checklist: {}
sources:
  - Nationality and Borders Act 2022, section 61
  - Home Office referral form (github.com/UKHomeOffice/modern-slavery)
  - Anti-Slavery International, Modern Slavery Reconsiderations Fact Sheet
  - gov.uk/compensation-victims-modern-slavery-human-trafficking
