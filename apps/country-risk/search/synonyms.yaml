# English synonyms for searching country reports. Endings, case and British spelling need no entries. A change needs no new import.

# Words that say nothing about a question's subject, besides PostgreSQL's stop words.
ignored: >-
  actually, also, anyone, anything, anybody, can, could, does, else, even, ever, get, gets, go, going, got, happen, happens, kind, let,
  like, likely, look, looks, make, many, may, might, much, must, often, one, people, possible, put, really, say, shall, someone, somebody,
  something, still, take, taken, tell, thing, want, wants, way, whether, would, yet

# A question with one of the `terms` also finds the others. A question with an `everyday` word finds the terms, but not the reverse.
groups:
  # People
  - { terms: 'woman, women, female', everyday: 'lady, wife, wives' }
  - { terms: 'man, men, male' }
  - { terms: 'child, children, minor, juvenile', everyday: 'kid, baby, daughter, son, young, underage, under age, teenager' }
  - { terms: 'girl', everyday: 'daughter' }
  - { terms: 'boy', everyday: 'son' }
  - { terms: 'spouse, spousal, husband, wife, wives, intimate partner, domestic violence', everyday: 'boyfriend' }
  - { terms: 'family, relatives, parents', everyday: 'mother, father, uncle, brother, kin' }
  - { terms: 'victim, survivor, VoT' }
  - { terms: 'elderly, older persons', everyday: 'old people, pensioner' }
  - { terms: 'single women, living alone, unmarried, female-headed, single mother, widow', everyday: 'on her own, alone, divorced' }
  - { terms: 'orphan, orphanage, unaccompanied, foster care, institutional care', everyday: 'care home' }
  - { terms: 'LGBT, LGBTI, LGBTQI, same-sex, homosexual, gay, lesbian, bisexual, sexual orientation', everyday: 'queer' }
  - { terms: 'transgender, trans, gender identity, gender recognition' }
  - { terms: 'ethnic, ethnicity, racial, indigenous', everyday: 'tribe, race, caste' }
  - { terms: 'Roma, Romani', everyday: 'gypsy' }
  - { terms: 'religion, religious, faith', everyday: 'church, mosque, pray, worship' }
  - { terms: 'disability, impairment', everyday: 'wheelchair, blind, deaf, handicapped' }
  - { terms: 'displaced, IDP, IDPs', everyday: 'fled, flee, uprooted' }
  - { terms: 'refugee, asylum' }
  - { terms: 'journalist, media', everyday: 'newspaper, blogger' }
  - { terms: 'NGO, NGOs, civil society, nongovernmental', everyday: 'charity, aid group' }
  # Trafficking
  - { terms: 'trafficking, modern slavery', everyday: 'sold, slave' }
  - {
      terms: 're-trafficking, revictimisation, re-exploitation',
      everyday: 'trafficked again, exploited again, sold again, trafficked a second time',
    }
  - { terms: 'criminal network, gang, organised crime, syndicate, cult, criminal group', everyday: 'mafia' }
  - { terms: 'madam, pimp, sponsor' }
  - { terms: 'recruit, lure, entice, deceive', everyday: 'trick, groom' }
  - { terms: 'broker, recruiter, recruitment agency, smuggler', everyday: 'middleman' }
  - { terms: 'prostitution, sex work, sexual exploitation, commercial sex, brothel', everyday: 'sell sex' }
  - { terms: 'forced labour, compulsory labour, servitude, labour exploitation', everyday: 'forced to work, made to work' }
  - { terms: 'reprisal, retaliation, retribution, revenge, vengeance', everyday: 'come after, get back at, take revenge' }
  - { terms: 'threat, threaten, intimidate, harass', everyday: 'scare, frighten, bully' }
  - { terms: 'oath, juju, voodoo, ritual, curse, witchcraft, shrine', everyday: 'swore, sworn, magic' }
  - { terms: 'debt, loan, indebted, repay, owe, borrow', everyday: 'pay back' }
  - { terms: 'moneylender, money lender, loan shark, black credit, usury' }
  - { terms: 'returnee, repatriation, deportee, return', everyday: 'go back, goes back, sent back, come back, deported' }
  - { terms: 'abroad, overseas, foreign, transnational', everyday: 'another country, other countries' }
  # Harm
  - { terms: 'violence, abuse, assault, beat, beaten', everyday: 'hit, hurt, attack, violent' }
  - { terms: 'torture, mistreatment, ill-treatment, abuse, brutality, cruel' }
  - { terms: 'rape, sexual violence, sexual assault, sexual abuse, gender-based violence, GBV' }
  - { terms: 'kill, murder, homicide, extrajudicial', everyday: 'shot, shoot' }
  - { terms: 'kidnap, abduct, ransom, disappearance', everyday: 'snatch, vanish' }
  - { terms: 'FGM, genital mutilation, genital cutting, circumcision, excision', everyday: 'cut' }
  - { terms: 'marriage, marry', everyday: 'wedding, bride' }
  - { terms: 'child marriage, early marriage, forced marriage', everyday: 'married off, marry off, child bride, forced to marry' }
  - { terms: 'honour, blood feud, kanun' }
  - {
      terms: 'stigma, stigmatised, ostracised, shame, shun, rejection, disown',
      everyday: 'outcast, blame, look down on, take her back, take him back',
    }
  - { terms: 'discrimination, prejudice, unequal, marginalised', everyday: 'unfair, unfairly, racism' }
  - { terms: 'danger, unsafe, insecurity, risk', everyday: 'safe, safety' }
  - { terms: 'armed conflict, insurgency, armed group, militant, terrorist', everyday: 'war, fighting, rebel' }
  - { terms: 'conscription, military service, child soldier', everyday: 'army, draft' }
  # The State
  - { terms: 'government, authorities, officials', everyday: 'state' }
  - { terms: 'police, law enforcement, security forces', everyday: 'cop, policeman' }
  - { terms: 'judge, court, judiciary, judicial, magistrate' }
  - { terms: 'lawyer, attorney, legal aid, legal assistance, legal representation', everyday: 'solicitor' }
  - { terms: 'corruption, bribe, bribery, extortion', everyday: 'pay off, paid off, buy off, bought, crooked' }
  - { terms: 'complicity, collusion, collude', everyday: 'work with traffickers, blind eye' }
  - { terms: 'prohibit, ban, criminalise, illegal, outlaw, unlawful', everyday: 'forbid, forbidden, against the law, a crime' }
  - { terms: 'law, legislation, legal, statute' }
  - { terms: 'allow, permit', everyday: 'free to' }
  - { terms: 'enforce, implement', everyday: 'in practice' }
  - { terms: 'punish, penalty, penalise, sentence, prosecute, convict, impunity, accountable', everyday: 'get away with, discipline' }
  - { terms: 'death penalty, capital punishment, execution, death sentence' }
  - { terms: 'detain, detention, arrest, custody, imprison', everyday: 'lock up, locked up, held, jail' }
  - { terms: 'prison, jail, inmate, detention center, incarceration' }
  - { terms: 'pretrial, pre-trial, remand', everyday: 'awaiting trial, without trial, without charge' }
  - { terms: 'complaint, grievance', everyday: 'complain, go to the police' }
  - { terms: 'witness, testify, testimony', everyday: 'give evidence' }
  - { terms: 'compensation, restitution, redress, reparation' }
  - { terms: 'surveillance, monitor, track, wiretap', everyday: 'spy, watch' }
  - { terms: 'confiscate, seize, revoke, withhold' }
  - { terms: 'restrict, prevent, deny, refuse', everyday: 'stop, block' }
  - { terms: 'protest, demonstration, assembly', everyday: 'rally, march' }
  - { terms: 'criticise, criticism, dissent, dissident, freedom of expression', everyday: 'speak out, speak freely' }
  - { terms: 'internet, online, social media', everyday: 'Facebook, website' }
  - { terms: 'election, vote, ballot' }
  # Movement and documents
  - terms: 'relocate, internal flight, resettle'
    everyday: 'move, another city, another town, another region, another part, another state, other city, elsewhere, somewhere else, start over, hide'
  - { terms: 'trace, locate, track', everyday: 'find, found, hunt' }
  - { terms: 'movement, travel', everyday: 'move, journey, get around' }
  - { terms: 'departure, exit, emigration, leave', everyday: 'get out' }
  - { terms: 'residence, reside', everyday: 'address' }
  - { terms: 'registration, register, ho khau, hukou' }
  - { terms: 'documentation, birth certificate, identity card, birth registration, undocumented', everyday: 'papers, ID' }
  - { terms: 'passport, travel document', everyday: 'visa' }
  - { terms: 'citizenship, nationality, stateless' }
  - { terms: 'rural, village, countryside' }
  - { terms: 'urban, city, town' }
  - { terms: 'north, northern' }
  - { terms: 'south, southern' }
  - { terms: 'east, eastern' }
  - { terms: 'west, western' }
  # Support and livelihood
  - { terms: 'shelter, safe house, refuge, reception center, reception centre', everyday: 'place to stay, hostel' }
  - { terms: 'housing, accommodation, rent, homeless', everyday: 'apartment, flat, place to live' }
  - { terms: 'assistance, support, services, aid', everyday: 'help' }
  - { terms: 'reintegration, rehabilitation', everyday: 'rebuild, start again' }
  - { terms: 'reunite, reunification, family tracing' }
  - { terms: 'hotline, helpline, toll-free', everyday: 'phone, telephone' }
  - { terms: 'employment, job, hiring, livelihood', everyday: 'work, unemployed, make a living, earn a living' }
  - { terms: 'wage, salary, income, earnings', everyday: 'pay, paid' }
  - { terms: 'poverty, destitution, poor, impoverished', everyday: 'no money, hungry' }
  - { terms: 'social assistance, welfare, social protection, cash transfer, stipend, social security', everyday: 'benefits, money' }
  - { terms: 'cost, fee, afford, free of charge', everyday: 'expensive, price' }
  - { terms: 'school, education', everyday: 'study, teacher' }
  - { terms: 'inherit, property, land' }
  - { terms: 'health, healthcare, medical, hospital, clinic', everyday: 'doctor, sick, ill, nurse' }
  - {
      terms: 'mental health, psychological, psychiatric, psychosocial, counselling, trauma, PTSD',
      everyday: 'depression, therapy, suicide, mentally ill',
    }
  - { terms: 'medication, medicine, drugs, pharmacy', everyday: 'pills' }
  - { terms: 'HIV, antiretroviral' }
  - { terms: 'pregnant, pregnancy, maternal, childbirth, prenatal', everyday: 'give birth' }
  - { terms: 'contraception, family planning, reproductive', everyday: 'birth control' }
