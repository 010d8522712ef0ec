# Starter brief. A language model wrote these entries in its own words from the sources below (Open Government Licence v3.0).
# `position` is the Home Office's own assessment, or case law as it reports it. `evidence` is what its sources say.
country: AL
sources:
  bulletin:
    publisher: 'UK Home Office'
    title: 'Country bulletin: human trafficking, Albania, August 2026'
    publishedOn: '2026-08-19'
    address: 'https://www.gov.uk/government/publications/albania-country-policy-and-information-notes/country-bulletin-human-trafficking-albania-august-2026-accessible'
  note-2024:
    publisher: 'UK Home Office'
    title: 'Country policy and information note: human trafficking, Albania, July 2024 (version 16.0)'
    publishedOn: '2024-07-09'
    address: 'https://web.archive.org/web/20250402172649/https://www.gov.uk/government/publications/albania-country-policy-and-information-notes/country-policy-and-information-note-human-trafficking-albania-february-2023-accessible'
    withdrawnOn: '2026-08-17'
entries:
  - id: al-traffickers-1
    topic: traffickers
    kind: position
    source: note-2024
    paragraph: '3.1.2'
    text: >-
      Victims are usually related or socially close to their traffickers. The Home Office says that this holds for at least 68% of
      traffickers.
  - id: al-traffickers-2
    topic: traffickers
    kind: position
    source: bulletin
    paragraph: '2.3.1'
    text: >-
      Under the UK country guidance case LR (2026), a trafficked man may face reprisals or re-trafficking. Not every man does, so each
      case needs its own assessment.
  - id: al-re-trafficking-1
    topic: re-trafficking
    kind: position
    source: bulletin
    paragraph: '2.1.1'
    text: >-
      Under the UK country guidance case LR (2026), male victims have no typical profile. Factors that may make a man more vulnerable to
      trafficking include youth, poverty, little education, unemployment, ill health and the lack of a support network. Others are coming
      from the north or a rural area, belonging to an ethnic minority, and being LGBT.
  - id: al-re-trafficking-2
    topic: re-trafficking
    kind: position
    source: note-2024
    paragraph: '3.2.2 (first)'
    text: >-
      The UK country guidance case TD and AD (2016) accepts that women are re-trafficked, and that some may be especially vulnerable. The
      risk depends partly on what led to the first trafficking. The woman’s background and age also matter, as does whether she is willing
      and able to ask the authorities for help.
  - id: al-re-trafficking-3
    topic: re-trafficking
    kind: position
    source: note-2024
    paragraph: '3.2.1 (second)'
    text: >-
      The Home Office considers a woman’s risk of re-trafficking small. Its sources suggest that 2% to 5% of victims are re-trafficked or
      leave their reintegration programme. The same trafficker is more likely to exploit her again if she lacks family support, or if that
      trafficker is a relative or partner.
  - id: al-family-1
    topic: family
    kind: position
    source: note-2024
    paragraph: '5.1.5'
    text: >-
      Under the UK country guidance case TD and AD (2016), a strict code of honour prevails in much of Albanian society. It makes it very
      hard for a trafficked woman to settle back in her home area, and affects her ability to move elsewhere.
  - id: al-family-2
    topic: family
    kind: position
    source: bulletin
    paragraph: '2.6.3'
    text: >-
      For men, the obstacles to reintegration include stigma, fear of a gang from which they may have escaped, the economy and limited
      services. It also matters whether a man is identified as a victim, how vulnerable he is, and whether he is willing to use the
      services.
  - id: al-protection-1
    topic: protection
    kind: position
    source: bulletin
    paragraph: '2.4.1 to 2.4.3'
    text: >-
      The UK country guidance case LR (2026) finds that Albania generally gives adult male victims sufficient protection, but not in every
      case.
  - id: al-protection-2
    topic: protection
    kind: position
    source: note-2024
    paragraph: '4.1.1'
    text: >-
      The UK country guidance case TD and AD (2016) finds that protection for women and girls is sufficient in general, but will not be
      effective in every case.
  - id: al-protection-3
    topic: protection
    kind: position
    source: note-2024
    paragraph: '4.1.2'
    text: >-
      According to the European Commission, the referral mechanism works. The police investigate trafficking. Some victims cannot get
      legal aid, and best practice for protecting them in court is sometimes not followed. Roma who are not registered as citizens can
      find protection harder to get.
  - id: al-protection-4
    topic: protection
    kind: position
    source: bulletin
    paragraph: '3.1.2'
    text: >-
      For women, the Home Office still relies on the archived note of July 2024 (version 16.0) and on the UK country guidance case TD and AD
      (2016).
  - id: al-shelters-1
    topic: shelters
    kind: position
    source: note-2024
    paragraph: '4.2.1'
    text: >-
      Under the UK country guidance case TD and AD (2016), a returning woman can get support and protection in a shelter, in severe cases
      possibly for up to two years. This is generally reasonable unless she has particular vulnerabilities, such as physical or mental
      illness. Afterwards she faces stigma, isolation, hardship and the fear of being found by her family or traffickers. Some women can
      cope with this. For others, such as some who are mentally ill or traumatised, living alone would be unreasonable.
  - id: al-shelters-2
    topic: shelters
    kind: position
    source: bulletin
    paragraph: '2.6.1'
    text: >-
      Under the UK country guidance case LR (2026), trafficked men have no dedicated shelter. NGOs can help to provide rented housing.
  - id: al-relocation-1
    topic: relocation
    kind: position
    source: bulletin
    paragraph: '2.5.2'
    text: >-
      Under the UK country guidance case LR (2026), if only a shelter would keep an adult man safe in his home area, moving elsewhere in
      Albania is unlikely to protect him.
  - id: al-relocation-2
    topic: relocation
    kind: position
    source: bulletin
    paragraph: '2.5.3'
    text: >-
      Under the UK country guidance case LR (2026), an adult man whose traffickers are looking for him is unlikely to be safe outside the
      larger cities, even if he needs no shelter. His safety in Tirana or another large city depends on their effort, reach, intent and ties
      to the authorities there, and on his vulnerabilities.
  - id: al-relocation-3
    topic: relocation
    kind: position
    source: bulletin
    paragraph: '2.5.1'
    text: >-
      Under the UK country guidance case LR (2026), the available support suggests that relocation is generally not unduly harsh for an
      adult man at no risk of reprisals or re-trafficking. His vulnerabilities must still be weighed.
  - id: al-relocation-4
    topic: relocation
    kind: position
    source: note-2024
    paragraph: '5.1.1 to 5.1.2'
    text: >-
      Women may in general be able to relocate, but those who can be recognised as trafficking victims may meet discrimination and
      rejection by their family. The Home Office does not consider that this alone generally amounts to persecution or serious harm, or
      makes relocation unreasonable.
  - id: al-children-1
    topic: children
    kind: position
    source: note-2024
    paragraph: '5.1.5'
    text: >-
      Under the UK country guidance case TD and AD (2016), a trafficked woman with a child born outside marriage is especially vulnerable.
      At worst, her close family may reject the child and could make her give the child up.
  - id: al-health-1
    topic: health
    kind: position
    source: note-2024
    paragraph: '4.3.1'
    text: >-
      The Home Office considers mental health care generally available. Shelters have trained psychologists, and a person whose mental
      health requires it may stay for three to five years.
