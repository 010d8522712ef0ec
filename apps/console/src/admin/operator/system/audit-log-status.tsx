import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import { LOGS } from '../../../compliance/record/logs.js';
import type { LogName } from '../../../compliance/record/logs.js';
import { useFormat } from '../../../shared/ui/format.js';
import { useServiceName } from '../../../shared/ui/service-name.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';

function Log({ service }: { readonly service: LogName }) {
  const { t } = useTranslation('operator');
  const format = useFormat();
  const nameOf = useServiceName();
  const { data, isError } = api.useQuery('get', `/api/audit/${service}/checkpoints`, { params: { query: { limit: 1 } } });
  const size = data?.items[0]?.size;
  return (
    <List.Item>
      {nameOf(service)}: {isError ? t('health.unreachable') : size !== undefined && t('record.size', { count: format.number(size) })}
      {data?.items.length === 0 && t('record.empty')}
    </List.Item>
  );
}

/** Shows that every service signs its audit log. Only monitors and auditors can read the entries. */
export function AuditLogStatus() {
  const { t } = useTranslation('operator');
  return (
    <TitledSection id="record" title={t('record')}>
      <Text mb="xs">{t('record.explained')}</Text>
      <List size="sm">
        {LOGS.map((service) => (
          <Log key={service} service={service} />
        ))}
      </List>
    </TitledSection>
  );
}
