import { NativeSelect, SimpleGrid } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { EncodingSelect } from '../../shared/refusals/encoding-select.js';
import { useFormat } from '../../shared/ui/format.js';
import type { Inspection, Mapping } from './mapping.js';

const HEADER_ROWS = 30;

interface Props {
  /** Undefined while the file cannot be read. */
  readonly inspection: Inspection | undefined;
  readonly isText: boolean;
  readonly mapping: Mapping;
  readonly onChange: (mapping: Mapping) => void;
}

/** Sets the sheet, header row and encoding of the file. */
export function FileOptions({ inspection, isText, mapping, onChange }: Props) {
  const { t } = useTranslation('import-mapping');
  const format = useFormat();
  // Reset the header row when the sheet changes, because each sheet has its own.
  const inOtherSheet = { ...mapping };
  delete inOtherSheet.headerRow;
  return (
    <SimpleGrid cols={{ base: 1, sm: 2 }} spacing="xs">
      {isText && (
        <EncodingSelect
          value={mapping.encoding ?? inspection?.encoding ?? undefined}
          onChange={(encoding) => onChange({ ...mapping, encoding })}
        />
      )}
      {inspection !== undefined && inspection.sheets.length > 1 && (
        <NativeSelect
          label={t('sheet')}
          value={mapping.sheet ?? inspection.sheet ?? ''}
          data={[...new Set(inspection.sheets)]}
          onChange={({ currentTarget }) => onChange({ ...inOtherSheet, sheet: currentTarget.value })}
        />
      )}
      {inspection !== undefined && (
        <NativeSelect
          label={t('header-row')}
          value={String(mapping.headerRow ?? inspection.headerRow)}
          data={Array.from({ length: Math.max(HEADER_ROWS, inspection.headerRow) }, (__, index) => ({
            value: String(index + 1),
            label: format.number(index + 1),
          }))}
          onChange={({ currentTarget }) => onChange({ ...mapping, headerRow: Number(currentTarget.value) })}
        />
      )}
    </SimpleGrid>
  );
}
