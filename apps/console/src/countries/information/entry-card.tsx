import { Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { Card } from './card-list.js';
import type { FoundAction } from './found.js';
import { Mark, SourceLine, useSourceLabel } from './source-line.js';

export type Entry = components['schemas']['BriefEntryView'];

interface Props {
  readonly entry: Entry;
  readonly action?: FoundAction | undefined;
}

/** Shows an entry of the brief with its sources. */
export function EntryCard({ entry, action }: Props) {
  const { t } = useTranslation('information');
  const format = useFormat();
  const regionName = useRegionName();
  const labelOf = useSourceLabel();
  const { entryId, region, kind, text, sources, isModelWritten, checkedOn, isCitable } = entry;
  return (
    <Card>
      <Text dir="auto" style={{ whiteSpace: 'pre-line' }}>
        {text}
      </Text>
      {sources.map((source) => (
        <SourceLine key={source.passageId} source={source} />
      ))}
      <Group gap={6}>
        {region !== null && <Mark>{regionName(region)}</Mark>}
        {kind === 'position' && <Mark color="blue">{t('kind.position')}</Mark>}
        {isModelWritten && checkedOn === null && <Mark color="yellow">{t('model.unchecked')}</Mark>}
        {isModelWritten && checkedOn !== null && <Mark>{t('model.checked', { when: format.day(checkedOn) })}</Mark>}
      </Group>
      {!isCitable && <Text size="sm">{t('not-citable')}</Text>}
      {action?.({ kind: 'entry', id: entryId, isCitable, text, label: sources.map(labelOf).join('; ') })}
    </Card>
  );
}
