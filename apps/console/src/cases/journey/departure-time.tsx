import { Group, NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { HourField } from '../../shared/ui/hour-field.js';
import { zonesWith } from '../../shared/ui/time-zones.js';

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
export function DepartureTime({ hour, onChange, ...field }: Props) {
  const { t } = useTranslation('journey');
  return (
    <Group align="flex-end">
      <HourField {...field} value={hour.local} onChange={(local) => onChange({ ...hour, local })} />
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
