import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { nextStepsOf } from './next-step.js';

/** Says what the user should do about an alert. */
export function StepText({ alert }: { readonly alert: components['schemas']['AlertView'] }) {
  const { t } = useTranslation('alert-steps');
  return nextStepsOf(alert, useMe().roles)
    .map((step) => t(step))
    .join(' ');
}
