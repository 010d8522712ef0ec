# Copy this file into your referral folder and change it. docs/reference/mechanism-file.md explains each field.
# Durations: h (elapsed hours), wd (working days), d, m, y (through the end of the last local day).
title: Template
state: XK # replace with your ISO 3166-1 code
timeZone: UTC
keeper: authority
bodies:
  authority: { title: Competent authority, kind: other-government }
  panel: { title: Multi-agency panel, kind: other, members: 5, quorum: 3 }
  provider: { title: Support provider, kind: ngo }
referrers: [police, immigration, labour-inspectorate, social-services, health, ngo, other]
steps:
  - id: initial
    title: Initial decision
    by: [authority]
    after: referral
    within: { default: 5wd, child: 2wd, detained: 48h }
    gives: reasonable-grounds
    onSilence: grant
  - id: final
    title: Final decision
    by: [panel]
    after: initial
    consults: [provider]
    notBefore: 30d
    within: 90d
    gives: confirmed
    permit: 1y
reflection: { from: initial, minimum: { default: 30d, child: 3m }, until: final }
review: { by: authority, within: 30d }
remedies:
  - { route: state-fund, limit: 2y }
checklist: {}
# Values that you have not checked against a legal text. Users see them marked.
unverified: [referrers, steps.initial.within, steps.final, reflection, review, remedies]
sources: []
