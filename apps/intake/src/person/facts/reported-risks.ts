import type { FactName, Facts } from '@safeguard/contracts';

/** The risks on the risk task's checklists. */
export const CHECKLIST_RISKS = [
  'traffickersAtDestination',
  'traffickersCanLocate',
  'threatsReceived',
  'debtOutstanding',
  'boundByOath',
  'organisedNetwork',
  'gaveInformation',
  'retrafficked',
  'familyInvolved',
  'honourViolenceRisk',
  'partnerViolenceRisk',
  'ostracismRisk',
] as const satisfies readonly FactName[];

/** Every risk that can have a finding and a safety measure. Health is left out of safety plans, because health data is erased earlier. */
export const RISKS: readonly FactName[] = [...CHECKLIST_RISKS, 'familySupport', 'networkAtDestination', 'criminalisationRisk'];

/** An unknown basis counts as forced, because stating it later does not outdate a shorter assessment. */
export const mayBeForced = ({ returnBasis }: Facts): boolean => returnBasis !== 'voluntary' && returnBasis !== 'assisted-voluntary';

/** Returns the risks that each need a finding and a safety measure: those ticked, a hostile family, destitution and prosecution. */
export function reportedRisks(facts: Facts): FactName[] {
  const isAlone = facts.networkAtDestination === 'no' && facts.familySupport !== 'supportive';
  return [
    ...CHECKLIST_RISKS.filter((name) => facts[name] === 'yes'),
    ...(facts.familySupport === 'hostile' ? (['familySupport'] as const) : []),
    ...(isAlone && mayBeForced(facts) ? (['networkAtDestination'] as const) : []),
    ...(facts.criminalisationRisk === 'yes' ? (['criminalisationRisk'] as const) : []),
  ];
}
