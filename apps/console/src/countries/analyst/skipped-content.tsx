import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Caution } from '../../shared/ui/notes.js';

/**
 * Lists file content that no country profile will include. It stays visible after the import, because its events must still be entered by
 * hand.
 */
export function SkippedContent({ found: { leftOut, unplaced } }: { readonly found: components['schemas']['ImportView'] }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const rows = Object.entries(leftOut).map(
    ([what, count]) => `${what === 'names no country' ? t('import.no-country') : what} (${format.number(count)})`,
  );
  return (
    <>
      {rows.length > 0 && <Text size="sm">{t('import.left-out', { rows: rows.join(comma()) })}</Text>}
      {unplaced.count > 0 && (
        <Caution>
          <Text fw={600}>{t('import.unplaced')}</Text>
          <List size="sm">
            {[...new Set(unplaced.names)].map((name) => (
              <List.Item key={name}>
                <bdi>{name}</bdi>
              </List.Item>
            ))}
            {unplaced.count > unplaced.names.length && <List.Item>+ {format.number(unplaced.count - unplaced.names.length)}</List.Item>}
          </List>
        </Caution>
      )}
    </>
  );
}
