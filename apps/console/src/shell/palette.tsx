import '@mantine/spotlight/styles.layer.css';
import { Spotlight, spotlight } from '@mantine/spotlight';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'wouter';
import type { Area } from '../shared/app/area.js';
import { useMenuLabel } from './menu-label.js';

interface Props {
  readonly areas: readonly Area[];
  /** Counts up with every click that wants it open. */
  readonly asked: number;
}

/** Any screen by its first letters. Opens and closes with Ctrl+K too. */
export function Palette({ areas, asked }: Props) {
  const { t } = useTranslation();
  const entryName = useMenuLabel();
  const [, go] = useLocation();
  useEffect(() => {
    spotlight.open();
  }, [asked]);
  const actions = areas.flatMap((area) =>
    area.screens.flatMap(({ path, menu }) =>
      menu === undefined
        ? []
        : [
            {
              id: path,
              label: entryName(area, menu),
              onClick: () => {
                go(path);
              },
            },
          ],
    ),
  );
  return (
    <Spotlight
      actions={actions}
      nothingFound={t('go-to.none')}
      searchProps={{ placeholder: t('go-to.find'), 'aria-label': t('go-to.find') }}
      tagsToIgnore={[]}
    />
  );
}
