import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useReasons } from '../../shared/reasons/reasons.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import type { PlannedReturn } from '../case/planned-return.js';
import type { DepartureReadiness } from './travel.js';

type Earliest = NonNullable<DepartureReadiness['earliest']>;

/** Groups services by the day on which they could begin, because most partners need the same notice. */
function ServiceNoticeItems({ holds }: Pick<Earliest, 'holds'>) {
  const { t } = useTranslation('journey');
  const format = useFormat();
  const reasonOf = useReasons();
  const services = holds.filter(({ code }) => code.startsWith('SV-'));
  return [...new Set(services.map(({ day }) => day))].map((day) => {
    const named = services.filter((service) => service.day === day).map(({ code }) => reasonOf(code));
    return (
      <List.Item key={day}>
        {t('notice')} ({named.join(comma())}): {format.day(day)}
      </List.Item>
    );
  });
}

/**
 * Shows the earliest day of travel and its reasons. A service's usual notice is not binding, because a partner may confirm an earlier day.
 */
export function EarliestDay({ earliest, planned }: { readonly earliest: Earliest; readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['journey', 'case-page']);
  const format = useFormat();
  const reasonOf = useReasons();
  const binding = earliest.holds.filter(({ code }) => !code.startsWith('SV-'));
  const firstDay = binding[0]?.day ?? earliest.day;
  const isTooEarly = firstDay > (planned.travelWindow?.latest ?? firstDay);
  return (
    <div>
      <Text>
        {t('earliest')} <strong>{format.day(firstDay)}</strong>
      </Text>
      {earliest.isAfterWindow && <Text size="sm">{t(isTooEarly ? 'after-window' : 'case-page:short-notice')}</Text>}
      {earliest.renew
        .filter(({ endsOn }) => endsOn < firstDay)
        .map(({ kind, endsOn }) => (
          <Text key={kind} size="sm">
            {t('renew', { day: format.day(endsOn) })} {reasonOf(kind)}
          </Text>
        ))}
      {earliest.holds.length > 0 && (
        <details className="travel-details">
          <summary>{t('earliest.why')}</summary>
          <List size="sm">
            {binding.map(({ code, day }) => (
              <List.Item key={code + day}>
                {reasonOf(code)}: {format.day(day)}
              </List.Item>
            ))}
            <ServiceNoticeItems holds={earliest.holds} />
          </List>
        </details>
      )}
    </div>
  );
}
