import type { components } from '../../shared/api/schema.js';

export type Mechanism = components['schemas']['MechanismView'];

export const bodyTitleOf = ({ bodies }: Mechanism, id: string): string => bodies.find((body) => body.id === id)?.title ?? id;
export const stepTitleOf = ({ steps }: Mechanism, id: string): string => steps.find((step) => step.id === id)?.title ?? id;

/**
 * Checks whether a path such as `steps.final.within` is unverified: the mechanism lists that path, a descendant or an ancestor as
 * unverified.
 */
export const isUnverified = ({ unverified }: Mechanism, path: string): boolean =>
  unverified.some((listed) => `${path}.`.startsWith(`${listed}.`) || listed.startsWith(`${path}.`));
