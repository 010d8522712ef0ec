import { ANY_DATE, DATE_BOUNDS, daysFromNow, isUnlikely } from '@safeguard/vocabulary/date-bounds';
import type { DateBounds } from '@safeguard/vocabulary/date-bounds';
import type { TFunction } from 'i18next';
import { controlsIn, formatLimit } from './controls.js';
import type { Control } from './controls.js';

/* A date input names its API field in `data-date`. The server alone refuses a date by today's date, because a device's clock may be wrong. */

const boundsOf = ({ dataset }: Control): DateBounds => DATE_BOUNDS[dataset['date'] ?? ''] ?? ANY_DATE;

/** Returns a message if the date precedes the nearest earlier field that it must follow. */
export function orderProblem(control: Control, t: TFunction, language: string): string | undefined {
  const { notBefore } = boundsOf(control);
  if (notBefore === undefined || control.form === null || control.value === '') return undefined;
  const controls = controlsIn(control.form);
  const start = controls.slice(0, controls.indexOf(control)).findLast(({ dataset }) => notBefore.includes(dataset['date'] ?? ''));
  return start !== undefined && control.value < start.value
    ? t('form.earliest', { limit: formatLimit(start, start.value, language) })
    : undefined;
}

/** Returns the question to ask about a date that is far from today. */
export function unlikelyDate(control: Control, t: TFunction, language: string): string | undefined {
  const now = new Date();
  if (!control.type.startsWith('date') || !isUnlikely(boundsOf(control), control.value, now)) return undefined;
  const days = daysFromNow(control.value, now);
  const [unit, length] =
    Math.abs(days) > 730 ? (['year', 365] as const) : Math.abs(days) > 60 ? (['month', 30] as const) : (['day', 1] as const);
  const { earliest = -Infinity, latest = Infinity } = boundsOf(control);
  return t(days < earliest || days > latest ? 'form.impossible' : 'form.unlikely', {
    when: new Intl.RelativeTimeFormat(language).format(Math.round(days / length), unit),
  });
}
