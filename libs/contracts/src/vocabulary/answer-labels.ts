/** Facts that are asked as a yes-or-no question, although they have more values. */
const ASKED_YES_OR_NO: readonly string[] = [
  'asylumStatus',
  'identificationChallenge',
  'returnDecision',
  'appealStatus',
  'residenceOption',
  'proceedings',
  'careArrangement',
];

/** Returns the value whose label fits the fact's question. For example, "Has the person applied for asylum?" takes "No", not "None". */
export const asAnswer = (fact: string, value: string): string => (value === 'none' && ASKED_YES_OR_NO.includes(fact) ? 'no' : value);
