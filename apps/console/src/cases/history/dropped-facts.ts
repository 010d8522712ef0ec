/** Returns the grave facts that a history entry removed without newer evidence. A companion's fact is stored as `fact:personRef`. */
export const droppedFactsIn = ({ changed: { dropped } }: { readonly changed: Readonly<Record<string, unknown>> }): string[] =>
  Array.isArray(dropped) ? dropped.map((fact) => String(fact).replace(/:.*/, '')) : [];
