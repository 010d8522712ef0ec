import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from '../case/planned-return.js';

/** Formats the progress, for example "Assessment in progress, 3 of 8 tasks done". */
export function useProgressText(): (progress: PlannedReturn['progress']) => string {
  const { t } = useTranslation('tasks');
  return ({ assessment, done, total }) => t(`progress.${assessment}`, { done, total });
}
