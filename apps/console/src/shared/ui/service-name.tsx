import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** Returns a service's readable name. An unknown service keeps its technical name. */
export function useServiceName(): (service: string) => string {
  const { t, i18n } = useTranslation('terms');
  return (service) => (i18n.exists(`service.${service}`, { ns: 'terms' }) ? t(`service.${service as 'intake'}`) : service);
}

/** Shows operators a service's readable name, and the name used in its logs. */
export function ServiceName({ service }: { readonly service: string }) {
  const name = useServiceName()(service);
  return (
    <Text fw={600}>
      {name}{' '}
      {name !== service && (
        <Text span size="sm" c="dimmed" fw={400} lang="en">
          {service}
        </Text>
      )}
    </Text>
  );
}
