# Judicial model. The choice of keeper and the mapping to statuses are this project's. Not legal advice.
title: Belgium
state: BE
timeZone: Europe/Brussels
# There are three specialised centres. List this file once for each in installation.yaml.
keeper: centre
bodies:
  centre: { title: Specialised reception centre, kind: ngo }
  immigration-office: { title: Immigration Office, kind: other-government }
  prosecutor: { title: Public prosecutor, kind: court-or-prosecution }
  appeals-court: { title: Council for Alien Law Litigation, kind: court-or-prosecution }
referrers: [police, immigration, labour-inspectorate, social-services, health, ngo, other]
steps:
  # The centre's application is recorded as its opinion.
  - { id: document, title: Temporary document, by: [immigration-office], after: referral, consults: [centre], gives: reasonable-grounds }
  - { id: statement, title: Permit after a statement, by: [immigration-office], after: document, needsCooperation: true, permit: 3m }
  - id: recognition
    title: Recognition by the prosecutor
    by: [prosecutor]
    after: statement
    needsCooperation: true
    gives: confirmed
    permit: 6m
# The law gives three months to unaccompanied children. This file gives them to every child.
reflection: { from: document, minimum: { default: 45d, child: 3m } }
review: { by: appeals-court, within: { default: 30d, detained: 10d } }
remedies: []
checklist: {}
sources:
  - Law of 15 December 1980, articles 39/57 and 61/2 to 61/4 (unofficial copy)
  - agii.be, on the residence procedure and on appeals
  - myria.be, on reception centres and victim status
