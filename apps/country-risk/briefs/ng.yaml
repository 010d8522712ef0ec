# Starter brief. A language model wrote these entries in its own words from the sources below (Open Government Licence v3.0).
# `position` is the Home Office's own assessment, or case law as it reports it. `evidence` is what its sources say.
country: NG
sources:
  trafficking:
    publisher: 'UK Home Office'
    title: 'Country policy and information note: trafficking of women, Nigeria, April 2022'
    publishedOn: '2022-04-28'
    address: 'https://www.gov.uk/government/publications/nigeria-country-policy-and-information-notes/country-policy-and-information-note-trafficking-of-women-nigeria-april-2022-accessible-version'
  fgm:
    publisher: 'UK Home Office'
    title: 'Country policy and information note: female genital mutilation (FGM), Nigeria, July 2022'
    publishedOn: '2022-07-13'
    address: 'https://www.gov.uk/government/publications/nigeria-country-policy-and-information-notes/country-policy-and-information-note-female-genital-mutilation-fgm-nigeria-july-2022-accessible'
entries:
  - id: ng-traffickers-1
    topic: traffickers
    kind: evidence
    source: trafficking
    paragraph: '6.1.5'
    text: >-
      The EU asylum office found in 2021 that its sources disagree on how often traffickers attack women who return. Most agreed that
      relatives have been threatened and attacked, and that women have been trafficked again.
  - id: ng-traffickers-2
    topic: traffickers
    kind: evidence
    source: trafficking
    paragraph: '6.1.3'
    text: >-
      Several sources cited by the Dutch foreign ministry say that traffickers have grown harsher towards women who return with a debt
      unpaid. Others had hardly ever come across reprisals. No reliable figures exist.
  - id: ng-traffickers-3
    topic: traffickers
    kind: position
    source: trafficking
    paragraph: '2.4.10, 2.4.13'
    text: >-
      The UK country guidance case HD (2016) considered women trafficked for sexual exploitation who still owe a debt. Traffickers may
      remain interested in such a woman, most likely while she is in Europe. In general, neither she nor her family is likely to be at
      real risk of reprisals in Nigeria. There may be exceptions, for example if she or they were threatened after she left the
      trafficker.
  - id: ng-traffickers-4
    topic: traffickers
    region: NG-ED
    kind: evidence
    source: trafficking
    paragraph: '4.3.5'
    text: >-
      Most Nigerian victims in Europe have historically come from Edo State. The US State Department reported in 2021 that a growing
      number come from other states, including Delta and Kano.
  - id: ng-re-trafficking-1
    topic: re-trafficking
    kind: position
    source: trafficking
    paragraph: '2.4.16'
    text: >-
      Under the UK country guidance case HD (2016), a woman who was trafficked to the UK is not in general at real risk from her original
      traffickers. Her risk of being trafficked again needs a detailed individual assessment. Risk factors include poverty, mental illness,
      little education or few skills, and the lack of a supportive family or social network. Her earlier trafficking suggests that she was
      already vulnerable, and on return she will probably be more so, unless other factors suggest otherwise. A supportive family and new
      skills with which to earn a living lower the risk.
  - id: ng-re-trafficking-2
    topic: re-trafficking
    kind: evidence
    source: trafficking
    paragraph: '6.1.4'
    text: >-
      Sources cited by the Dutch foreign ministry describe re-trafficking as common, and as the main form of reprisal. One confidential
      source said that it happens to eight or nine in ten female victims who are forcibly returned to Edo State.
  - id: ng-re-trafficking-3
    topic: re-trafficking
    kind: evidence
    source: trafficking
    paragraph: '6.2.4'
    text: >-
      Force is not the only cause of re-trafficking. The EU asylum office reports that hardship and shame also lead women to set out for
      Europe again.
  - id: ng-debt-1
    topic: debt
    kind: evidence
    source: trafficking
    paragraph: '4.4.3'
    text: >-
      A researcher wrote in 2020 that women swear a juju oath to repay the debt and not to report their traffickers. They are led to
      expect illness, madness or death for themselves or their family if they do not pay. The fear is so strong that traffickers may
      sometimes need no other control, so a victim can appear to be free.
  - id: ng-debt-2
    topic: debt
    region: NG-ED
    kind: evidence
    source: trafficking
    paragraph: '4.4.4'
    text: >-
      In March 2018 the Oba of Benin, a traditional ruler, declared the juju oaths void. This seems to have weakened their hold on victims
      from Edo State. His influence ends at its border, and some sources say that traffickers have begun to recruit victims and use
      priests elsewhere.
  - id: ng-debt-3
    topic: debt
    kind: position
    source: trafficking
    paragraph: '2.4.10 to 2.4.11'
    text: >-
      Under the UK country guidance case HD (2016), a woman who was trafficked for sexual exploitation and has paid her debt is unlikely to
      interest her original traffickers. Her vulnerability may still expose her to being trafficked again.
  - id: ng-family-1
    topic: family
    kind: position
    source: trafficking
    paragraph: '2.4.5'
    text: >-
      Some families or communities took part in the trafficking, or press the woman to repay the debt or earn money, including by
      prostitution. This may raise her risk of being trafficked again. She may be rejected and stigmatised, especially if she returns in
      debt or without earnings. A woman who returns wealthy may not be.
  - id: ng-family-2
    topic: family
    kind: position
    source: trafficking
    paragraph: '2.4.7 to 2.4.12'
    text: >-
      Under the UK country guidance case HD (2016), a victim of domestic servitude whose family supports her and willingly takes her back is
      generally not at real risk. If she has good reason not to go to them, she may be vulnerable to abuse. Some victims of sexual
      exploitation may be at real risk of serious harm from their own family, even if it took no part in the trafficking.
  - id: ng-protection-1
    topic: protection
    kind: position
    source: trafficking
    paragraph: '2.5.13'
    text: >-
      The government is generally willing to protect victims, but enforces the law unevenly. Depending on the strength of the criminal
      group, it is generally unlikely to be able to protect a woman for more than a short time, especially if she is vulnerable.
  - id: ng-protection-2
    topic: protection
    kind: position
    source: trafficking
    paragraph: '2.5.5'
    text: >-
      The anti-trafficking agency NAPTIP is short of resources, and does not always work well with other agencies. Corruption at every
      level of government makes it harder to hold traffickers to account.
  - id: ng-protection-3
    topic: protection
    kind: position
    source: trafficking
    paragraph: '2.5.4'
    text: >-
      In 2020 the anti-trafficking agency NAPTIP received 1,032 cases and investigated 251. There were 69 prosecutions, and 51 people were
      convicted. The closure of the courts during the pandemic may have affected these figures.
  - id: ng-shelters-1
    topic: shelters
    kind: evidence
    source: trafficking
    paragraph: '8.2.14'
    text: >-
      The US State Department counted ten shelters of the anti-trafficking agency NAPTIP, with 334 places, in its 2021 report. They
      typically required a stay of six weeks, often let women stay longer, and admitted victims who returned from abroad. Admission did not
      depend on helping the police. An NGO reported substandard conditions in some shelters in 2019.
  - id: ng-shelters-2
    topic: shelters
    kind: position
    source: trafficking
    paragraph: '2.5.11'
    text: >-
      Under the UK country guidance case HD (2016), a woman is generally safe from re-trafficking while in a shelter, but her stay may last
      only weeks. After she leaves, the State is unlikely to protect her sufficiently if she is vulnerable.
  - id: ng-shelters-3
    topic: shelters
    kind: evidence
    source: trafficking
    paragraph: '8.3.3'
    text: >-
      The quality of NGO shelters varies greatly with their funding. Some victims said that their basic needs were met and training was
      available. Others reported too little food, and abuse by staff. One study found shelters generally run down, poorly equipped and
      short of services, especially those of NGOs.
  - id: ng-relocation-1
    topic: relocation
    kind: position
    source: trafficking
    paragraph: '2.6.2'
    text: >-
      Under the UK country guidance case HD (2016), a woman at real risk of trafficking in her home area needs a detailed individual
      assessment before relocation. It must consider whether living in another city or region would be safe and reasonable for her.
      Relocation is unlikely to be viable if she has the vulnerabilities that indicate a real risk of being trafficked.
  - id: ng-relocation-2
    topic: relocation
    kind: evidence
    source: trafficking
    paragraph: '9.1.2'
    text: >-
      A victim may be able to move to another city or region to avoid her traffickers. She would need financial support, and a social
      network or members of her ethnic group there. The EU asylum office’s sources agree that work and housing are almost impossible to
      find without a network. International return programmes and some NGOs pay for housing.
  - id: ng-relocation-3
    topic: relocation
    kind: evidence
    source: trafficking
    paragraph: '8.3.3'
    text: >-
      Some NGOs house victims in another region for up to one or two years, out of reach of their traffickers or of relatives who would
      send them back into exploitation.
  - id: ng-prosecution-1
    topic: prosecution
    kind: evidence
    source: trafficking
    paragraph: '5.2.6'
    text: >-
      In 2021, most of the EU asylum office’s sources reported no abuse by airport officials of people forcibly returned from Europe. One
      knew of confiscated identity documents, and another of a threat of prison unless a bribe was paid. The office’s 2015 report had
      described deported trafficking victims being arrested and made to pay bribes for their release.
  - id: ng-children-1
    topic: children
    kind: position
    source: fgm
    paragraph: '2.4.1'
    text: >-
      A woman’s or girl’s risk of genital cutting depends on her own circumstances. Age, ethnic group and education appear to affect its
      prevalence most. Other factors include her region, the practice in her family and community, and whether her mother was cut.
  - id: ng-children-2
    topic: children
    kind: position
    source: fgm
    paragraph: '2.4.6'
    text: >-
      An estimated one in five Nigerian women has undergone genital cutting. Among women aged 15 to 49 who have been cut, 86% were under
      five at the time, although the age varies.
  - id: ng-children-3
    topic: children
    kind: position
    source: fgm
    paragraph: '2.5.1'
    text: >-
      The Home Office considers the State generally willing, able or both to protect women and girls from genital cutting. This depends on
      the place: not every state has made it a crime, and some areas are too insecure for the law to be enforced.
  - id: ng-children-4
    topic: children
    kind: position
    source: fgm
    paragraph: '2.5.7'
    text: >-
      Enforcement of the laws against genital cutting varies across the country. Police reportedly treat it as a matter for the family or
      community, and rarely enforce the ban. The note of July 2022 says that nobody had yet been prosecuted.
  - id: ng-health-1
    topic: health
    kind: evidence
    source: trafficking
    paragraph: '8.2.14'
    text: >-
      The shelters of the anti-trafficking agency NAPTIP give access to medical and psychological care, and it has agreements with some
      hospitals. Its resources were too small to give every victim specialised care.
  - id: ng-health-2
    topic: health
    region: NG-ED
    kind: evidence
    source: trafficking
    paragraph: '8.3.3'
    text: >-
      Research cited by the EU asylum office found that most NGO shelters in Edo lack the resources and skills to manage survivors’
      unstable behaviour. They are slow to answer requests for counselling from victims with mental health problems.
