import { List, Stack, Text } from '@mantine/core';
import { LANGUAGE_NAMES } from '@safeguard/vocabulary/languages';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../../shared/ui/format.js';
import type { NationalContent } from './set-up-steps.js';

/** Lists the language, national rules and referral mechanism that the product has for each State. */
export function NationalContents({ states }: { readonly states: readonly NationalContent[] }) {
  const { t } = useTranslation('operator');
  const format = useFormat();
  return (
    <Stack gap={2} mt={4}>
      {states.map(({ state, language, overlay, mechanism }) => (
        <div key={state}>
          <Text size="sm" fw={600}>
            {format.country(state)}
          </Text>
          <List size="sm">
            <List.Item>
              {language === undefined ? t('set-up.language.none') : t('set-up.language', { language: LANGUAGE_NAMES[language] })}
            </List.Item>
            <List.Item>{t(`set-up.overlay.${overlay}`)}</List.Item>
            <List.Item>{t(`set-up.mechanism.${mechanism}`)}</List.Item>
          </List>
        </div>
      ))}
      <Text size="sm">{t('set-up.unreviewed')}</Text>
    </Stack>
  );
}
