# Civil-society panel. The choice of keeper, the mapping to statuses and the quorum are this project's.
# Georgia's law itself was not read. Not legal advice.
title: Georgia
state: GE
timeZone: Asia/Tbilisi
keeper: state-fund
bodies:
  state-fund: { title: Agency for State Care (formerly the State Fund), kind: other-government }
  mobile-group: { title: Mobile group, kind: other-government }
  permanent-group: { title: Permanent Group, kind: ngo, members: 5, quorum: 3 }
  law-enforcement: { title: Law enforcement, kind: police }
referrers: [police, immigration, labour-inspectorate, social-services, health, ngo, other]
steps:
  - { id: questionnaire, title: Questionnaire, by: [mobile-group], after: referral }
  - { id: status, title: Victim status, by: [permanent-group, law-enforcement], after: referral, within: 48h, gives: confirmed }
reflection: { from: referral, minimum: 30d }
# No review procedure was found, so the default applies: by the keeper, within 30 days.
remedies:
  - { route: state-fund }
checklist: {}
unverified: [referrers, reflection, bodies.state-fund.title, remedies.state-fund]
sources:
  - US Department of State, Trafficking in Persons Reports 2019, 2021 and 2022, Georgia
  - State Fund presentation, 2018
  - Bill on State compensation, as reported by gtnews.com.ge on 7 February 2021
