# yaml-language-server: $schema=../rulebook.schema.json
# See docs/reference/generated/rulebook.md#risk-factors. A factor counts once if its condition holds, and one class lower if unknown
# (levels.yaml).
kind: factors
factors:
  - code: RF-01
    title: 'traffickers or contacts at destination'
    weight: grave
    condition: >-
      is(f.traffickersAtDestination, ['yes'])
  - code: RF-02
    title: 'threats or reprisals'
    weight: grave
    condition: >-
      is(f.threatsReceived, ['yes'])
  - code: RF-03
    title: 'family involved'
    weight: grave
    condition: >-
      is(f.familyInvolved, ['yes'])
  - code: RF-04
    title: 'trafficked before'
    weight: grave
    condition: >-
      is(f.retrafficked, ['yes'])
  - code: RF-05
    title: 'honour or partner violence'
    weight: grave
    condition: >-
      is(f.honourViolenceRisk, ['yes']) || is(f.partnerViolenceRisk, ['yes'])
  - code: RF-06
    title: 'punishment on return'
    weight: grave
    condition: >-
      is(f.criminalisationRisk, ['yes'])
  - code: RF-07
    title: 'unaccompanied or separated child'
    weight: grave
    condition: >-
      is(f.isChild, ['yes']) && is(f.childSituation, ['separated', 'unaccompanied'])
  - code: RF-08
    title: 'debt still claimed, or bound by an oath'
    weight: major
    condition: >-
      is(f.debtOutstanding, ['yes']) || is(f.boundByOath, ['yes'])
  - code: RF-09
    title: 'organised network'
    weight: major
    condition: >-
      is(f.organisedNetwork, ['yes'])
  - code: RF-10
    title: 'testified or gave information'
    weight: major
    condition: >-
      is(f.gaveInformation, ['yes'])
  - code: RF-11
    title: 'traffickers can find the person'
    weight: major
    condition: >-
      is(f.traffickersCanLocate, ['yes'])
  - code: RF-12
    title: 'return to the region of recruitment'
    weight: major
    condition: >-
      is(f.recruitedInReturnRegion, ['yes'])
  - code: RF-13
    title: 'no family support'
    weight: major
    condition: >-
      is(f.familySupport, ['hostile', 'none'])
  - code: RF-14
    title: 'community rejection'
    weight: major
    condition: >-
      is(f.ostracismRisk, ['yes'])
  - code: RF-15
    title: 'self-harm risk or serious illness'
    weight: major
    condition: >-
      is(f.selfHarmRisk, ['yes']) || is(f.seriousIllness, ['yes'])
  - code: RF-16
    title: 'State protection not effective'
    weight: major
    condition: >-
      is(f.stateProtection, ['no'])
  - code: RF-17
    title: 'member of an exposed group'
    weight: major
    condition: >-
      is(f.exposedGroup, ['yes']) || is(f.disability, ['yes'])
  - code: RF-18
    title: 'child with a parent'
    weight: major
    condition: >-
      is(f.isChild, ['yes']) && is(f.childSituation, ['with-parent'])
  - code: RF-19
    title: 'mental health condition'
    weight: minor
    condition: >-
      is(f.mentalHealthCondition, ['yes'])
  - code: RF-20
    title: 'lone parent or dependent children'
    weight: minor
    condition: >-
      is(f.loneParent, ['yes']) || is(f.dependentChildren, ['yes'])
  - code: RF-21
    title: 'no safe housing'
    weight: minor
    condition: >-
      is(f.safeHousing, ['no'])
  - code: RF-22
    title: 'no income plan'
    weight: minor
    condition: >-
      is(f.incomePlan, ['no'])
  - code: RF-23
    title: 'no safe network'
    weight: minor
    condition: >-
      is(f.networkAtDestination, ['no'])
  - code: RF-24
    title: 'away five years or more'
    weight: minor
    condition: >-
      over(f.yearsAway, 4)
  - code: RF-25
    title: 'pregnant or recent birth'
    weight: minor
    condition: >-
      is(f.pregnancy, ['early', 'late', 'recent-birth'])
  - code: RF-26
    title: 'substance dependence'
    weight: minor
    condition: >-
      is(f.substanceDependence, ['yes'])
  - code: RF-27
    title: 'young adult'
    weight: minor
    condition: >-
      is(f.ageBand, ['18-20'])
  - code: RF-28
    title: 'other debts'
    weight: minor
    condition: >-
      is(f.otherDebts, ['yes'])
