# Starter brief. A language model wrote these entries in its own words from the sources below (Open Government Licence v3.0).
# `position` is the Home Office's own assessment, or case law as it reports it. `evidence` is what its sources say.
country: VN
sources:
  trafficking:
    publisher: 'UK Home Office'
    title: 'Country policy and information note: trafficking, Vietnam, February 2025'
    publishedOn: '2025-02-25'
    address: 'https://www.gov.uk/government/publications/vietnam-country-policy-and-information-notes/country-policy-and-information-note-trafficking-vietnam-february-2025-accessible'
entries:
  - id: vn-traffickers-1
    topic: traffickers
    kind: position
    source: trafficking
    paragraph: '3.1.6'
    text: >-
      In the case of Nguyen (2015), a UK tribunal thought it very unlikely that the appellant would meet her traffickers again. The case
      is not country guidance, and is only persuasive on its facts.
  - id: vn-re-trafficking-1
    topic: re-trafficking
    kind: position
    source: trafficking
    paragraph: '3.1.2'
    text: >-
      Individual cases of re-trafficking are known, but the Home Office does not consider them frequent enough to put returnees in
      general at real risk.
  - id: vn-re-trafficking-2
    topic: re-trafficking
    kind: position
    source: trafficking
    paragraph: '3.1.4'
    text: >-
      The risk of abuse or re-trafficking may be higher for a person who still owes the traffickers money or knows them. Other risk
      factors include poverty, little education or few skills, a mental disorder, and the lack of a supportive family or network.
  - id: vn-re-trafficking-3
    topic: re-trafficking
    kind: position
    source: trafficking
    paragraph: '3.1.11'
    text: >-
      No statistics on re-trafficking are published. Sources interviewed by the Home Office in 2019 knew of no case, while six sources of
      the research organisations Asylos and ARC described individual ones. The Home Office says that these do not show its scale, but sees
      no sign that it is widespread. Debts and difficulty in getting support may raise the risk of re-trafficking or reprisals.
  - id: vn-debt-1
    topic: debt
    kind: position
    source: trafficking
    paragraph: '3.1.10'
    text: >-
      The journey to Europe is very expensive, and some pay for it with bank loans or by mortgaging family property. A debt to an
      illegal or informal lender can lead to the person or their relatives being forced to work it off.
  - id: vn-family-1
    topic: family
    kind: position
    source: trafficking
    paragraph: '3.1.12'
    text: >-
      Some evidence shows that returned victims meet stigma and discrimination in their communities. The International Organization for
      Migration (IOM) reported in 2021 that returning migrant workers were often welcomed by family and community.
  - id: vn-family-2
    topic: family
    kind: position
    source: trafficking
    paragraph: '3.1.1'
    text: >-
      The Home Office does not consider the stigma that victims may face to be serious enough, in general, to amount to persecution or
      serious harm.
  - id: vn-protection-1
    topic: protection
    kind: position
    source: trafficking
    paragraph: '4.1.1'
    text: >-
      The Home Office considers the State generally willing and able to protect people who fear re-trafficking, and that protection
      generally accessible.
  - id: vn-protection-2
    topic: protection
    kind: position
    source: trafficking
    paragraph: '4.1.8'
    text: >-
      In 2023 the government identified 311 victims and investigated 147 cases. All 198 defendants who were brought to court were
      convicted, with penalties from a suspended sentence to life imprisonment.
  - id: vn-protection-3
    topic: protection
    kind: position
    source: trafficking
    paragraph: '4.1.9'
    text: >-
      The government defines trafficking differently from international law, and so does not systematically refer victims to protection.
  - id: vn-shelters-1
    topic: shelters
    kind: position
    source: trafficking
    paragraph: '4.1.11'
    text: >-
      State assistance serves vulnerable people in general, and a trafficked person needs a victim’s certificate to use it. This can be
      hard to get for a person who returned of their own accord, or who the government thinks agreed to migrate illegally. Trained staff
      are reportedly lacking, and support for men is especially limited.
  - id: vn-shelters-2
    topic: shelters
    kind: position
    source: trafficking
    paragraph: '4.1.12'
    text: >-
      People who return from the UK have no victim’s certificate, so are unlikely to get State shelters or services. NGOs may offer
      shelter, reintegration assistance and vocational training.
  - id: vn-relocation-1
    topic: relocation
    kind: position
    source: trafficking
    paragraph: '5.1.1 to 5.1.3'
    text: >-
      The Home Office considers it generally safe and reasonable to relocate to some parts of the country, such as Ho Chi Minh City or
      Hanoi. Each case depends on the person’s circumstances, and on the nature and reach of the threat.
  - id: vn-relocation-2
    topic: relocation
    kind: position
    source: trafficking
    paragraph: '5.1.5'
    text: >-
      Moving within the country is common. The duty to register with the local police is not always enforced, but health care and
      schooling can be harder to get without registration.
  - id: vn-relocation-3
    topic: relocation
    kind: position
    source: trafficking
    paragraph: '5.1.6'
    text: >-
      Women, especially single women without a support network, are more likely than men to become destitute and may be more exposed to
      re-trafficking. Shelters and other support may make destitution less likely, but an assessment must also consider life after the
      shelter.
  - id: vn-prosecution-1
    topic: prosecution
    kind: position
    source: trafficking
    paragraph: '4.1.13'
    text: >-
      On return, the authorities may detain a victim for questioning and then release them. A person who used smugglers may get an
      administrative fine. The Home Office does not consider this alone to be persecution or serious harm.
  - id: vn-prosecution-2
    topic: prosecution
    kind: position
    source: trafficking
    paragraph: '4.1.9'
    text: >-
      Some victims are reluctant to help prosecutors, because they fear punishment for offences that resulted from their trafficking.
  - id: vn-children-1
    topic: children
    kind: position
    source: trafficking
    paragraph: '3.1.8'
    text: >-
      Victims within Viet Nam are mostly women, children, members of ethnic minorities and people from poorer communities, although men
      are also trafficked. The purposes are forced labour, sexual exploitation and marriage.
  - id: vn-health-1
    topic: health
    kind: position
    source: trafficking
    paragraph: '4.1.11'
    text: >-
      Of 425 State social protection centres, 57 reportedly served trafficking victims, with services that include health care. Access
      requires a victim’s certificate, which can be hard to get. The government reportedly has too few trained psychologists, counsellors
      and social workers.
