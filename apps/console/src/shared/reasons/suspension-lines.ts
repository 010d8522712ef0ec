import type { SuspensionCause } from '@safeguard/vocabulary/suspension-cause';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../ui/format.js';
import { useOrganisations } from '../ui/organisations.js';
import { withFailedCheck } from './failed-check.js';
import { useCauses, useReasons } from './reasons.js';

/** Says why an approval was suspended, one sentence per line. */
export function useSuspensionCause(): (cause: SuspensionCause) => string[] {
  const { t, i18n } = useTranslation('reasons');
  const format = useFormat();
  const nameOf = useReasons();
  const causeOf = useCauses();
  const called = useOrganisations();
  const list = (codes: readonly string[]): string => new Intl.ListFormat(i18n.language).format(codes.map((code) => nameOf(code)));
  return ({ kind, country, documents, facts, partner, codes }) => {
    const about = { country: country === null ? '–' : format.country(country), documents: list(documents) };
    if (kind === 'rulebook-changed')
      return [
        t('cause.rulebook-changed'),
        ...codes.map((code) => t('cause.rule', { code, title: nameOf(code) })),
        ...(country === null ? [] : [t('cause.destination-risk', about)]),
      ];
    const event = kind === 'other' ? [] : [kind === 'moratorium' && country === null ? t('authority') : t(`cause.${kind}`, about)];
    return [
      ...new Set([
        ...withFailedCheck(codes).map(causeOf),
        ...event,
        ...(facts.length === 0 ? [] : [t('cause.facts', { facts: list(facts) })]),
        ...(partner === null ? [] : [t('cause.partner', { partner: called(partner) })]),
      ]),
    ];
  };
}
