import { Group, NativeSelect, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { zonesWith } from '../ui/time-zones.js';

interface Hour {
  readonly local: string;
  readonly zone: string;
}

interface Props {
  readonly label: string;
  readonly required?: boolean;
  readonly hour: Hour;
  readonly onChange: (hour: Hour) => void;
}

/** When somebody left, by the clocks of that place. */
export function LeftAt({ hour, onChange, ...field }: Props) {
  const { t } = useTranslation('journey');
  return (
    <Group align="flex-end">
      <TextInput
        {...field}
        type="datetime-local"
        value={hour.local}
        onChange={({ currentTarget }) => onChange({ ...hour, local: currentTarget.value })}
      />
      <NativeSelect
        label={t('departsZone')}
        data={zonesWith(hour.zone)}
        required={hour.local !== ''}
        value={hour.zone}
        onChange={({ currentTarget }) => onChange({ ...hour, zone: currentTarget.value })}
      />
    </Group>
  );
}
