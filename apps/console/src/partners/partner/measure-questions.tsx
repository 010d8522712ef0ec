import { Group, Radio } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';

export type CheckedMeasure = components['schemas']['CheckedMeasureDto'];

interface Props {
  readonly services: readonly CheckedMeasure['service'][];
  readonly checked: readonly CheckedMeasure[];
  readonly onChange: (checked: CheckedMeasure[]) => void;
}

/** Asks whether each service of the safety plan is in place. No answer is preselected. */
export function MeasureQuestions({ services, checked, onChange }: Props) {
  const { t } = useTranslation(['partner', 'terms']);
  return services.map((service) => {
    const inPlace = checked.find((each) => each.service === service)?.inPlace;
    const others = checked.filter((each) => each.service !== service);
    return (
      <Radio.Group
        key={service}
        label={t('measure.question', { service: t(`terms:${service}`) })}
        withAsterisk
        value={inPlace === undefined ? null : String(inPlace)}
        onChange={(value) => onChange([...others, { service, inPlace: value === 'true' }])}
      >
        <Group mt="xs" gap="lg">
          <Radio value="true" label={t('terms:delivered.yes')} required />
          <Radio value="false" label={t('terms:delivered.no')} required />
        </Group>
      </Radio.Group>
    );
  });
}
