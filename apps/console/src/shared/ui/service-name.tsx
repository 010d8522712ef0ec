import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** What a part of the system is for; what only the system itself knows keeps its name. */
export function useServiceName(): (service: string) => string {
  const { t, i18n } = useTranslation('terms');
  return (service) => (i18n.exists(`service.${service}`, { ns: 'terms' }) ? t(`service.${service as 'intake'}`) : service);
}

/** For whoever runs the system: in words, and as its logs call it. */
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
