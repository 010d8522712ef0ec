# The words that a search for each topic looks for, with their synonyms. The first two count double.
traffickers: trafficker, reprisal, criminal network, threat, madam, recruiter
re-trafficking: re-trafficking, trafficking, returnee, vulnerability, risk factor, destitution
debt: debt, oath, debt bondage, moneylender, trafficking
family: stigma, family, honour, community, trafficking
protection: police, protection, complicity, corruption, witness, conviction, trafficking
shelters: shelter, reintegration, assistance, NGO, victim, trafficking
relocation: relocation, freedom of movement, residence registration, trace
prosecution: non-punishment, penalised, victim, prosecuted, unlawful acts, illegal exit, trafficking
children: child, FGM, child marriage, child protection, orphanage, trafficking
health: health care, mental health, hospital, medication, psychiatrist, health insurance
