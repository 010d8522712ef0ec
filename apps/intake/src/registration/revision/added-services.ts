import { FAMILY_TRACING } from '@safeguard/contracts';
import type { Facts, FieldProblem, ServiceCode } from '@safeguard/contracts';

const FOR_CHILDREN: readonly ServiceCode[] = ['SV-12', 'SV-13', 'SV-14'];

type Refusal = Omit<FieldProblem, 'pointer'>;

const NOT_ADDABLE_MANUALLY: Partial<Record<ServiceCode, Refusal>> = {
  [FAMILY_TRACING]: { rule: 'choice-of-the-person', detail: 'is requested by recording the person’s choice (service-choices)' },
  // Officers may not add this service. Adding it on a guess would reveal to a partner at the destination something that the person never
  // disclosed.
  'SV-25': { rule: 'choice-of-the-person', detail: 'follows only from the person’s own disclosure' },
};
const NO_CHILD: Refusal = { rule: 'no-child', detail: 'is for children, and no child is travelling' };

const appliesToNoTraveller = (service: ServiceCode, { isChild, dependentChildren }: Facts): boolean =>
  FOR_CHILDREN.includes(service) && isChild === 'no' && dependentChildren === 'no';

/**
 * Validates a change to the services that the authority added beyond those that the rules require. The authority may remove only a service
 * that applies to no traveller. A service that the person does not want is recorded as their choice (docs/concepts/support.md).
 */
export function addedServicesProblems(before: readonly ServiceCode[], after: readonly ServiceCode[], facts: Facts): FieldProblem[] {
  const problems = after.flatMap((service, index) => {
    const refusal = NOT_ADDABLE_MANUALLY[service] ?? (appliesToNoTraveller(service, facts) ? NO_CHILD : undefined);
    return refusal === undefined || before.includes(service) ? [] : [{ pointer: `/addedServices/${String(index)}`, ...refusal }];
  });
  const keepsAll = before.every((service) => after.includes(service) || appliesToNoTraveller(service, facts));
  return keepsAll
    ? problems
    : [...problems, { pointer: '/addedServices', rule: 'only-adds', detail: 'must keep the services that were added before' }];
}

/** Applies the person's choice on family tracing to the added services. `isWanted` is undefined if no choice is stated now. */
export function withTracing(services: readonly ServiceCode[], isWanted: boolean | undefined): readonly ServiceCode[] {
  if (isWanted === undefined || isWanted === services.includes(FAMILY_TRACING)) return services;
  return isWanted ? [...services, FAMILY_TRACING] : services.filter((service) => service !== FAMILY_TRACING);
}
