# The German legal and counselling terms, for the translator's workbook. An entry is a term, or a term and a note.
# The list is model-written. No lawyer or translator has reviewed it.

you: [Sie, 'Use neutral nouns such as Person or Fachkraft, and no gender star or colon.']
return: Rückkehr
planned return: geplante Rückkehr
forced return: Abschiebung
voluntary return: freiwillige Rückkehr
return decision: [Rückkehrentscheidung, The order to leave the country.]
decision: [Entscheidung, The approval or refusal of a planned return.]
approval: Genehmigung
refusal: Ablehnung
ruling: Tenor
reasons: Begründung
notice of remedies: Rechtsbehelfsbelehrung
appeal: Rechtsbehelf
urgent relief: Eilrechtsschutz
suspensive effect: aufschiebende Wirkung
notification of a decision: Bekanntgabe
objection: [Einwand, Not the statutory Widerspruch.]
objection period: Einwandfrist
suspension: Aussetzung
return moratorium: Rückführungsstopp
withdrawal of a return: Rücknahme
withdrawal of consent: Widerruf
consent: Einwilligung
departure: Ausreise
departure period: Ausreisefrist
recovery and reflection period: [Bedenk- und Stabilisierungsfrist, 'Short: Bedenkfrist.']
trafficked person, victim: [von Menschenhandel betroffene Person, 'Short: Betroffene. Use Opfer only for criminal proceedings.']
presumed victim: mutmaßlich betroffene Person
traffickers: Täter
re-trafficking: erneuter Menschenhandel
reprisals: Vergeltung
non-refoulement: Refoulement-Verbot
legal bar: [Abschiebungsverbot, 'In general: rechtliches Hindernis.']
residence permit: Aufenthaltstitel
toleration: Duldung
asylum claim: Asylantrag
internal relocation: [interner Schutz, 'The place: Ausweichort.']
State protection: staatlicher Schutz
real risk: tatsächliche Gefahr
risk review: [Risikoprüfung, The automatic check.]
risk assessment: [Gefährdungseinschätzung, The document that an assessor writes.]
safeguard: Schutzgarantie
safety plan: Sicherheitsplan
file number: Aktenzeichen
monitor: Beobachtungsstelle
legal representative: Rechtsbeistand
guardian: Vormund
best interests of the child: Kindeswohl
unaccompanied child: unbegleitetes Kind
specialised counselling centre: Fachberatungsstelle
counsellor: Beratungskraft
shelter: Schutzunterkunft
national referral mechanism: nationaler Verweisungsmechanismus
compensation: Entschädigung
destination: [Zielstaat, 'The place: Zielort.']
country information: [Herkunftslandinformationen, 'Short: Länderinformationen.']
