# yaml-language-server: $schema=../rulebook.schema.json
# See docs/reference/generated/rulebook.md#sources. Ratification, reservations and national law decide what binds whom. `verify: true` =
# check before relying on it. `from` and `until` are the first and last day of application; for a treaty, `from` is its general entry into
# force. A safeguard's citation may give its own `from` or `verify`, for one article.
kind: bibliography
instruments:
  ODIHR:
    {
      title: 'OSCE/ODIHR, Guiding Principles on Human Rights in the Return of Trafficked Persons, Warsaw 2014; P1 to P7 are its principles as a whole',
      verify: true,
    }
  NRM 2022:
    {
      title: 'OSCE/ODIHR, National Referral Mechanisms – Joining Efforts to Protect the Rights of Trafficked Persons: A Practical Handbook, 2nd ed., 2022',
    }
  CETS:
    {
      title: 'Council of Europe Convention on Action against Trafficking in Human Beings, CETS No. 197, Warsaw, 16 May 2005',
      from: '2008-02-01',
    }
  GRETA 2020:
    {
      title: 'GRETA, Guidance note on the entitlement of victims of trafficking, and persons at risk of being trafficked, to international protection, 2020',
    }
  PP: { title: 'Protocol to Prevent, Suppress and Punish Trafficking in Persons, Especially Women and Children, 2000', from: '2003-12-25' }
  UNTOC: { title: 'United Nations Convention against Transnational Organized Crime, 2000', from: '2003-09-29' }
  UNP: { title: 'OHCHR, Recommended Principles on Human Rights and Human Trafficking, 2002 (E/2002/68/Add.1): Principles' }
  UNG: { title: 'OHCHR, Recommended Guidelines on Human Rights and Human Trafficking, 2002 (E/2002/68/Add.1): Guidelines' }
  UNBP:
    {
      title: "Basic Principles on the Right to an Effective Remedy for Victims of Trafficking in Persons, annexed to the Special Rapporteur's 2014 report to the General Assembly (A/69/269)",
    }
  UNHCR 7:
    {
      title: 'UNHCR Guidelines on International Protection No. 7: victims of trafficking and persons at risk of being trafficked, 2006 (HCR/GIP/06/07)',
    }
  UNHCR IFA:
    { title: 'UNHCR Guidelines on International Protection No. 4: internal flight or relocation alternative, 2003 (HCR/GIP/03/04)' }
  UNHCR 2005: { title: 'UNHCR, Advisory Opinion on the Rules of Confidentiality Regarding Asylum Information, 2005' }
  UNHCR positions: { title: 'UNHCR positions on returns and non-return advisories, by country' }
  RC: { title: 'Convention relating to the Status of Refugees, 1951, and Protocol, 1967', from: '1954-04-22' }
  CAT: { title: 'Convention against Torture and Other Cruel, Inhuman or Degrading Treatment or Punishment, 1984', from: '1987-06-26' }
  ICCPR: { title: 'International Covenant on Civil and Political Rights, 1966', from: '1976-03-23' }
  ICESCR: { title: 'International Covenant on Economic, Social and Cultural Rights, 1966', from: '1976-01-03' }
  UDHR: { title: 'Universal Declaration of Human Rights, 1948' }
  CRC: { title: 'Convention on the Rights of the Child, 1989', from: '1990-09-02' }
  GC:
    {
      title: 'Committee on the Rights of the Child, General Comments 6 (2005) and 14 (2013), joint General Comments 22 and 23 (2017, with CMW 3 and 4)',
    }
  CEDAW: { title: 'Convention on the Elimination of All Forms of Discrimination against Women, 1979', from: '1981-09-03' }
  GR 38:
    { title: 'CEDAW Committee, General Recommendation No. 38 on trafficking in women and girls in the context of global migration, 2020' }
  CRPD: { title: 'Convention on the Rights of Persons with Disabilities, 2006', from: '2008-05-03' }
  SC 1956:
    {
      title: 'Supplementary Convention on the Abolition of Slavery, the Slave Trade, and Institutions and Practices Similar to Slavery, 1956',
      from: '1957-04-30',
    }
  ECHR: { title: 'European Convention on Human Rights, 1950', from: '1953-09-03' }
  ECHR-P7: { title: 'Protocol No. 7 to the European Convention on Human Rights, art. 1 (lawfully resident persons)', from: '1988-11-01' }
  IC:
    {
      title: 'Council of Europe Convention on preventing and combating violence against women and domestic violence (Istanbul Convention), CETS No. 210',
      from: '2014-08-01',
    }
  EU:
    {
      title: 'Directive 2011/36/EU on trafficking in human beings as amended by Directive (EU) 2024/1712, to be transposed by 15 July 2026',
      from: '2013-04-06',
    }
  EU 2004/81: { title: 'Directive 2004/81/EC on residence permits for victims of trafficking who co-operate', from: '2006-08-06' }
  RD: { title: 'Directive 2008/115/EC (Return Directive)', from: '2010-12-24', until: '2027-10-16' }
  RR: { title: 'Regulation (EU) 2026/2280 (Return Regulation)', from: '2027-10-17', verify: true }
  APR: { title: 'Regulation (EU) 2024/1348 (Asylum Procedure Regulation)', from: '2026-06-12' }
  RBPR: { title: 'Regulation (EU) 2024/1349 (Return Border Procedure Regulation)', from: '2026-06-12' }
  GDPR: { title: 'Regulation (EU) 2016/679 (General Data Protection Regulation)', from: '2018-05-25' }
  IOM 2007: { title: 'IOM, Handbook on Direct Assistance for Victims of Trafficking, 2007' }
  IOM 2019: { title: 'IOM, Reintegration Handbook, 2019' }
  Yogyakarta: { title: 'Yogyakarta Principles, 2007' }
  Soering: { title: 'Soering v. the United Kingdom, no. 14038/88, ECtHR, 7 July 1989: return to ill-treatment breaches article 3' }
  Chahal: { title: 'Chahal v. the United Kingdom, no. 22414/93, ECtHR (Grand Chamber), 15 November 1996: absolute, no balancing' }
  Saadi: { title: 'Saadi v. Italy, no. 37201/06, ECtHR (Grand Chamber), 28 February 2008: absolute, confirmed; assessment of risk' }
  Rantsev:
    {
      title: 'Rantsev v. Cyprus and Russia, no. 25965/04, ECtHR, 7 January 2010: trafficking under article 4; duty to protect and investigate',
    }
  Sufi: { title: 'Sufi and Elmi v. the United Kingdom, nos. 8319/07 and 11449/07, ECtHR, 28 June 2011: general violence and relocation' }
  Jeunesse: { title: "Jeunesse v. the Netherlands, no. 12738/10, ECtHR (Grand Chamber), 3 October 2014: family life, children's interests" }
  Paposhvili:
    {
      title: 'Paposhvili v. Belgium, no. 41738/10, ECtHR (Grand Chamber), 13 December 2016: serious illness threshold, accessibility of care',
    }
  S.M.: { title: 'S.M. v. Croatia, no. 60561/14, ECtHR (Grand Chamber), 25 June 2020: scope of article 4, investigation' }
  V.C.L.:
    {
      title: 'V.C.L. and A.N. v. the United Kingdom, nos. 77587/12 and 74603/12, ECtHR, 16 February 2021: early identification, non-punishment',
    }
  Savran: { title: 'Savran v. Denmark, no. 57467/15, ECtHR (Grand Chamber), 7 December 2021: applies Paposhvili to mental illness' }
  Krachunova: { title: 'Krachunova v. Bulgaria, no. 18269/18, ECtHR, 28 November 2023: compensation for earnings taken' }
  TQ: { title: 'TQ, C-441/19, CJEU, 14 January 2021: reception must be verified before a return decision for a child' }
  O.T.E.:
    {
      title: 'O.T.E., C-66/21, CJEU, 20 October 2022: the reflection period bars enforcing an order to leave, also a transfer to another Member State',
    }
  M.A.: { title: 'M.A. v. Belgium, no. 19656/18, ECtHR, 27 October 2020: a departure agreed under pressure is not voluntary' }
  C-69/21: { title: 'X, C-69/21, CJEU (Grand Chamber), 22 November 2022: increase in pain; private life must be weighed' }
  GS: { title: 'GS, C-484/22, CJEU, 15 February 2023: best interests and family life must be weighed before the return decision' }
  Ararat: { title: 'Ararat, C-156/23, CJEU, 17 October 2024: the risk must be assessed again before removal', verify: true }
  TD&AD:
    {
      title: 'TD and AD (Trafficked women) CG [2016] UKUT 92 (IAC), Albania, UK Upper Tribunal: honour, children outside marriage, relocation, shelters',
    }
  HD:
    {
      title: 'HD (Trafficked women) CG [2016] UKUT 454 (IAC), Nigeria, UK Upper Tribunal: individual vulnerability to re-trafficking, family support',
    }
  2020 FC 787: { title: 'Federal Court of Canada, 2020 FC 787: relocation within the reach of those who are feared', verify: true }
  2007 FC 792: { title: 'Federal Court of Canada, 2007 FC 792: relocation within the reach of those who are feared', verify: true }
  ours: { title: 'Default chosen by this project; a national overlay may make it stricter' }
