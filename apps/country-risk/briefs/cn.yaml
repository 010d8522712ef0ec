# Starter brief. A language model wrote these entries in its own words from the sources below (Open Government Licence v3.0).
# `position` is the Home Office's own assessment, or case law as it reports it. `evidence` is what its sources say.
country: CN
sources:
  trafficking:
    publisher: 'UK Home Office'
    title: 'Country policy and information note: modern slavery, China, August 2026'
    publishedOn: '2026-08-26'
    address: 'https://www.gov.uk/government/publications/china-country-policy-and-information-notes/country-policy-and-information-note-modern-slavery-china-august-2026-accessible'
entries:
  - id: cn-traffickers-1
    topic: traffickers
    kind: position
    source: trafficking
    paragraph: '4.2.12'
    text: >-
      Triads, other criminal organisations and local gangs are among the many kinds of trafficker, in China and abroad. Their methods of
      control include coercion and debt bondage, and they are usually well organised.
  - id: cn-traffickers-2
    topic: traffickers
    kind: position
    source: trafficking
    paragraph: '4.2.1'
    text: >-
      The Home Office considers it unlikely that traffickers or other non-State actors would persecute or seriously harm a victim. The
      person may show otherwise in their own case.
  - id: cn-traffickers-3
    topic: traffickers
    kind: position
    source: trafficking
    paragraph: '4.1.1'
    text: >-
      The State itself imposes forced labour, mainly on Uyghurs and other Muslim minorities in Xinjiang, and on Tibetans. Other Home
      Office notes cover these groups.
  - id: cn-re-trafficking-1
    topic: re-trafficking
    kind: position
    source: trafficking
    paragraph: '4.2.2'
    text: >-
      The Home Office considers re-trafficking by non-State actors unlikely in general. Factors that make a person more vulnerable to it
      include homelessness, disability, mental illness, age, lack of education and living in a rural area.
  - id: cn-debt-1
    topic: debt
    kind: position
    source: trafficking
    paragraph: '4.2.4 to 4.2.5'
    text: >-
      UK country guidance of 2002 and 2009 found no real risk of harm for refused asylum seekers who return owing money to smugglers
      (snakeheads) or loan sharks. The 2002 decision rested mainly on the lack of information showing a risk.
  - id: cn-family-1
    topic: family
    kind: position
    source: trafficking
    paragraph: '4.2.13'
    text: >-
      Some evidence suggests that victims, especially of sex trafficking, may meet stigma or discrimination on return. The Home Office
      does not consider this, in general, to be persecution or serious harm.
  - id: cn-protection-1
    topic: protection
    kind: position
    source: trafficking
    paragraph: '5.1.1 to 5.1.4'
    text: >-
      The Home Office considers protection generally available against non-State actors and rogue officials, although not effective in
      every case. It is unlikely against the State itself. The UK country guidance case HC and RC (2009) noted significant deficiencies in
      the protection of trafficked women.
  - id: cn-protection-2
    topic: protection
    kind: position
    source: trafficking
    paragraph: '5.1.6'
    text: >-
      The US State Department reported in 2025 that China neither meets the minimum standards against trafficking nor makes significant
      efforts to do so.
  - id: cn-protection-3
    topic: protection
    kind: position
    source: trafficking
    paragraph: '5.1.12'
    text: >-
      Some officials collude in trafficking, and the government gave no figures on their investigation or prosecution. Measures against
      corruption have been taken, but it remains a significant problem.
  - id: cn-shelters-1
    topic: shelters
    kind: position
    source: trafficking
    paragraph: '5.1.11'
    text: >-
      Earlier information counted at least ten shelters for Chinese trafficking victims and 1,567 general ones; nothing newer is known.
      Men are less likely to get help, and stigma may keep victims of sex trafficking from seeking it.
  - id: cn-relocation-1
    topic: relocation
    kind: position
    source: trafficking
    paragraph: '6.1.1 to 6.1.3'
    text: >-
      The Home Office considers that a victim can probably escape traffickers in another large city, such as Shanghai, Beijing,
      Guangzhou or Shenzhen. Relocation is unlikely to help a person who fears the State.
  - id: cn-relocation-2
    topic: relocation
    kind: position
    source: trafficking
    paragraph: '6.1.7'
    text: >-
      Household registration (hukou) still puts some limits on moves by migrant workers, rural people and minorities, and on access to
      public services. It reportedly makes migrants more vulnerable to forced labour. Even so, over 300 million people live outside their
      place of registration.
  - id: cn-prosecution-1
    topic: prosecution
    kind: position
    source: trafficking
    paragraph: '5.1.9'
    text: >-
      China has no standard referral mechanism, and does not identify all victims. Some are arrested for offences committed while they
      were exploited.
  - id: cn-prosecution-2
    topic: prosecution
    kind: position
    source: trafficking
    paragraph: '5.1.5'
    text: >-
      Under the UK country guidance case HC and RC (2009), a trafficked woman is not inevitably punished for leaving illegally.
      Punishment is unlikely if she has the help of the All-China Women’s Federation, or can give information about smugglers.
  - id: cn-children-1
    topic: children
    kind: position
    source: trafficking
    paragraph: '5.1.9'
    text: >-
      The authorities’ screening for sex trafficking and forced labour leaves out boys over 14, as well as men.
  - id: cn-health-1
    topic: health
    kind: position
    source: trafficking
    paragraph: '5.1.11'
    text: >-
      The Ministry of Civil Affairs, the All-China Women’s Federation and their local affiliates offer victims medical care and
      counselling. The government gave no data on these services for 2024.
