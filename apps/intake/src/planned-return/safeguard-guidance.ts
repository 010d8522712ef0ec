import type { SafeguardCode } from '@safeguard/contracts';

/** What a reader is told about an open safeguard besides its standing (design 8). Texts and sources: domain reference 5.3. */
export interface SafeguardGuidance {
  readonly question: string;
  readonly sources: string;
  /** Whose turn it is: an issuer of evidence or a role. */
  readonly whose: string;
  readonly nextStep: string;
}

const guidance = (question: string, sources: string, whose: string, nextStep: string): SafeguardGuidance => ({
  question,
  sources,
  whose,
  nextStep,
});

export const SAFEGUARD_GUIDANCE: Readonly<Record<SafeguardCode, SafeguardGuidance>> = {
  'SG-01': guidance(
    'Non-refoulement. Is there a real risk of persecution, torture, slavery or other serious harm?',
    'CAT 3; ICCPR 7; RC 33; ECHR 2, 3, 4; Soering; Chahal; Saadi; CETS 40(4); PP 14',
    'competent-authority',
    'Obtain the individual risk assessment (EV-01) and record whether there is a real risk of harm.',
  ),
  'SG-02': guidance(
    'Individual assessment. Has somebody qualified assessed this person for this place, after a safe chance to speak?',
    'ODIHR P1; CETS 16(2); UNP 11; UNG 6; Rantsev',
    'counsellor',
    'Give a safe opportunity to speak and have the assessment (EV-01) done by a trained assessor. A safety plan (EV-02) against the return is made anew.',
  ),
  'SG-03': guidance(
    'Traffickers near. Are they, or contacts of theirs, at the destination or able to find the person?',
    'ECHR 4; Rantsev; CETS 12(2), 16(5); UNHCR 7',
    'counsellor',
    'Agree a safety plan (EV-02), ask about protection at the destination (EV-03), have protection liaison (SV-18) confirmed.',
  ),
  'SG-04': guidance(
    'Debt. Will somebody collect?',
    'SC 1956 1(a); UNHCR 7; ODIHR P1',
    'counsellor',
    'Agree a safety plan (EV-02) that answers the debt and have protection liaison (SV-18) confirmed.',
  ),
  'SG-05': guidance(
    'Reprisals. Were there threats, or testimony against a network?',
    'CETS 28; PP 6(5); UNTOC 24; EU 12',
    'counsellor',
    'Ask about threats and statements, agree a safety plan (EV-02), obtain EV-03, have SV-18 confirmed.',
  ),
  'SG-06': guidance(
    'Family involved. Did relatives recruit, sell or profit?',
    'CETS 16(7); ODIHR P4, P5; UNHCR 7',
    'partner',
    'Have the family assessed (EV-04), agree a safety plan (EV-02), have a shelter or placement confirmed.',
  ),
  'SG-07': guidance(
    'Stigma and violence. Honour, partner or community violence, rejection?',
    'IC 61; CEDAW 2; GR 38; TD&AD',
    'counsellor',
    'Agree a safety plan (EV-02) and have safe housing or a shelter confirmed.',
  ),
  'SG-08': guidance(
    'Criminalisation. Can the person be punished there for what was done to her or him?',
    'CETS 26; UNP 7; ODIHR P1',
    'lawyer',
    'Obtain the opinion on prosecution risk (EV-05).',
  ),
  'SG-09': guidance(
    'Region. Return to where recruitment took place or to a place that an analyst warns of, or place unknown?',
    'UNHCR IFA; TD&AD; HD',
    'analyst',
    'Obtain the region note (EV-06); establish the region of return and whether another is safe and reasonable.',
  ),
  'SG-10': guidance(
    'Weak protection. Is State protection doubtful or the anti-trafficking response weak?',
    'Rantsev; UNHCR 7; ODIHR P1',
    'senior-officer',
    'Obtain EV-03 and write the senior note (EV-34) that answers SG-10.',
  ),
  'SG-11': guidance(
    'Crisis now. Conflict flare-up or disaster touching region or route?',
    'ECHR 3; Sufi; ODIHR P1',
    'analyst',
    'Wait for the region note (EV-06): is this region or the route affected?',
  ),
  'SG-12': guidance(
    'Non-return advisory, enforced return',
    'RC 33; UNHCR positions',
    'officer',
    'No enforced return while the advisory stands: refuse, or wait.',
  ),
  'SG-13': guidance(
    'Non-return advisory, own wish',
    'UNHCR positions; UDHR 13(2)',
    'senior-officer',
    'Obtain EV-06, counsel the person on the advisory (EV-13), write the senior note (EV-34).',
  ),
  'SG-14': guidance(
    'Suspended. Are returns to the destination suspended by authority, court or monitor?',
    'RD 9; ODIHR P1, P3',
    'senior-officer',
    'Wait until the suspension is lifted by whoever ordered it.',
  ),
  'SG-15': guidance(
    'Profile incomplete. Are indicators of the destination missing or stale?',
    'ours; ODIHR P1',
    'analyst',
    'Bring the profile up to date, or obtain EV-06 and the senior note (EV-34).',
  ),
  'SG-16': guidance(
    'Identification open, enforced return',
    'CETS 10(2); UNG 2; ODIHR P2; S.M.',
    'competent-authority',
    'Finish the identification, its challenge included, before anything else.',
  ),
  'SG-17': guidance(
    'Identification open, own wish. Is the record secured and can it be finished in absence?',
    'CETS 10; ODIHR P2',
    'competent-authority',
    'Secure the identification record (EV-07) and counsel the person (EV-13).',
  ),
  'SG-18': guidance(
    'Reflection period not given or running, enforced return',
    'CETS 13(1); EU 2004/81 6; O.T.E.; ODIHR P2',
    'competent-authority',
    'Offer the recovery and reflection period and let it run.',
  ),
  'SG-19': guidance(
    'Reflection period, own wish. Does the person know it and still want to go?',
    'CETS 13; ODIHR P2',
    'competent-authority',
    'Inform about the reflection period, record what the person chose (EV-08), counselled (EV-13).',
  ),
  'SG-20': guidance(
    'Asylum. Wish, claim or appeal open, or protection held?',
    'RC 33; CETS 40(4); PP 14; EU 11(6); UNHCR 7; GRETA 2020',
    'lawyer',
    'Wait for the asylum claim; a person who prefers to leave may end it, advised by a lawyer (EV-09, EV-11).',
  ),
  'SG-21': guidance(
    'Legal basis. Appeal or time limit open, interim measure, or no enforceable decision?',
    'ECHR 13, 34; ECHR-P7 1; ICCPR 13; RD 9, 12, 13',
    'lawyer',
    'Wait for the appeal, its time limit or the interim measure; record the decision (EV-10).',
  ),
  'SG-22': guidance(
    'Legal aid and interpretation given before the decision?',
    'CETS 12(1), 15(2); EU 12(2); RD 13(4); ODIHR P2',
    'lawyer',
    'Have legal advice given in a language understood (EV-11). A litigation record (EV-10) against the return needs a later one.',
  ),
  'SG-23': guidance(
    'Informed consent: own language, capacity, time, independent advice?',
    'PP 8(2); CETS 16(2); CRPD 12; IOM 2007; ODIHR P2',
    'counsellor',
    'Have the person counselled alone (EV-13), give time to decide (T-13), record the consent (EV-12).',
  ),
  'SG-24': guidance(
    'Free choice. Detention, threat, or money used to obtain agreement?',
    'ODIHR P2; UNP 7; UNG 6; ECHR 5; IOM 2007',
    'counsellor',
    'Have an independent counsellor establish whether the choice is free (EV-13).',
  ),
  'SG-25': guidance(
    'Non-punishment. Charges, fines, records or an entry ban for compelled acts?',
    'CETS 26; EU 8; V.C.L.; RD 11(3); UNP 7',
    'lawyer',
    'Have charges, records and the ban reviewed (EV-33), then the senior note (EV-34).',
  ),
  'SG-26': guidance(
    'Alternatives. Were residence grounds and other solutions examined and explained?',
    'CETS 14; UNP 11; PP 7; RD 6(4); EU 2004/81 8; ODIHR P3',
    'senior-officer',
    'Review residence grounds and other solutions and explain them (EV-14).',
  ),
  'SG-27': guidance(
    'Family and private life. Who is left behind?',
    'ECHR 8; CRC 9, 10; RD 5; Jeunesse',
    'officer',
    'Have family and private life assessed, children left behind included (EV-15).',
  ),
  'SG-28': guidance(
    'Serious illness without treatment in reach',
    'ECHR 3; Paposhvili; Savran; RD 5, 9',
    'physician',
    'Establish whether the treatment is there and this person can reach and afford it (EV-23).',
  ),
  'SG-29': guidance(
    'Fit to travel, including pregnancy and self-harm risk?',
    'ECHR 2, 3; RD 5, 9(2); ODIHR P1',
    'physician',
    'Obtain the fitness certificate (EV-17), and EV-35 where pregnancy or self-harm risk ask for it, or an earlier one is against the journey.',
  ),
  'SG-30': guidance(
    'Best interests. Formal determination for the child, and for every child travelling along?',
    'CRC 3; GC 6, 14, 22, 23; CETS 10(3), 16(7); EU 13, 16; ODIHR P4',
    'guardian',
    'Have the best interests determined by a panel (EV-18) and record the outcome, for every child who travels.',
  ),
  'SG-31': guidance(
    'Guardian and voice. Independent guardian (or a parent shown not to be involved, without conflict of interest), child heard?',
    'CETS 10(4); CRC 12, 20; EU 14(2), 16(3); ODIHR P4',
    'guardian',
    'Have an independent guardian appointed (EV-19) and hear the child (EV-21).',
  ),
  'SG-32': guidance(
    'Care. Unaccompanied or separated: into whose hands?',
    'RD 10(2); TQ; CRC 20; GC 6, 22, 23; EU 16(2); ODIHR P4',
    'partner',
    'Have the family assessed (EV-04) and the care arrangement confirmed (EV-20).',
  ),
  'SG-33': guidance(
    'Orientation. Long absence or no safe network: contact with the caseworker before travel?',
    'IOM 2019; ODIHR P5',
    'partner',
    'Bring the person in contact with the caseworker before travel (SV-23).',
  ),
  'SG-34': guidance(
    'Confirmed support. Every required service confirmed for the planned date?',
    'CETS 16(5), 16(6); UNG 6; ODIHR P5',
    'partner',
    'Have every required service confirmed for the planned date.',
  ),
  'SG-35': guidance(
    'Journey and reception. Safe route, proper escort, somebody meets?',
    'CETS 16(2); PP 8(2); ODIHR P5',
    'officer',
    'Plan the journey with the partner: route, escort, who meets and when (EV-22).',
  ),
  'SG-36': guidance(
    'Continuity of treatment',
    'RD 5; ICESCR 12; IOM 2007',
    'physician',
    'Secure provider, first appointment, medicine and cost (EV-23). A health screening (EV-16) against the return needs a later one.',
  ),
  'SG-37': guidance(
    'Special needs: disability, age, pregnancy, LGBTI, minority',
    'CRPD 16; EU 11(7); CETS 12(7); Yogyakarta 23',
    'counsellor',
    'Agree a special-needs plan with the person and the partner (EV-24). After a finding that she cannot decide (EV-32), a new one.',
  ),
  'SG-38': guidance(
    'Proceedings. Is presence needed here?',
    'PP 8(2); CETS 16(2); CETS 14(1)(b)',
    'prosecutor',
    'Obtain the statement on presence or remote testimony (EV-25).',
  ),
  'SG-39': guidance(
    'Witness protection, also over there?',
    'CETS 28, 30; UNTOC 24; EU 12(3)',
    'witness-protection-unit',
    'Have the witness risk assessed and protection arranged, also over there (EV-26).',
  ),
  'SG-40': guidance(
    'Remedies. Compensation, wages, restitution decided or able to go on from abroad?',
    'CETS 15; PP 6(6); EU 17; Krachunova; UNG 9; UNBP; ODIHR P6',
    'lawyer',
    'Explain the routes to remedies and secure how claims go on from abroad (EV-27).',
  ),
  'SG-41': guidance(
    'Unmarked papers. Valid document that betrays nothing?',
    'PP 8(4); CETS 16(4); ODIHR P7',
    'officer',
    'Check papers and admission; nothing may betray the case (EV-28).',
  ),
  'SG-42': guidance(
    'Silence towards authorities. Nothing about trafficking disclosed without consent?',
    'CETS 11; PP 6(1); GDPR 9, 49; UNHCR 2005; ODIHR P7',
    'data-protection-officer',
    'Check what was disclosed to whom and on which basis (EV-29).',
  ),
  'SG-43': guidance(
    'Follow-up. Monitoring offered and chosen, safe contact agreed, handover consented?',
    'RD 8(6); ODIHR P7; IOM 2019',
    'counsellor',
    'Record the choices on sharing, monitoring and a safe way of contact (EV-30).',
  ),
  'SG-44': guidance(
    "High or critical level, or a child: case conference held, person heard, senior officer's note?",
    'NRM 2022; ODIHR P2, P7',
    'nrm-lead',
    'Hold the case conference, the person heard (EV-31), then the senior note (EV-34), also on every safeguard on which an earlier one is against the return.',
  ),
  'SG-45': guidance(
    'Two grave factors established or more: no enforced return',
    'ours; ECHR 3, 4; UNHCR 7; TD&AD',
    'officer',
    'No enforced return with two grave factors: refuse, and look for protection.',
  ),
  'SG-46': guidance(
    'Critical level and enforced. Does the file show why return is nevertheless safe?',
    'ours; ECHR 3, 4; ODIHR P1, P3',
    'senior-officer',
    'Show why return is nevertheless safe: EV-01, EV-03, EV-31 and the senior note (EV-34).',
  ),
};
