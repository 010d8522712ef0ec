import { Anchor, List, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../../shared/api/schema.js';
import { useTitles } from '../../../shared/ui/titles.js';

const OPEN_STATUSES = new Set(['open', 'residual']);

/** Shows the result for the hypothetical case: its level and every safeguard that would be open. */
export function Outcome({ outcome: { levels, safeguards } }: { readonly outcome: components['schemas']['WhatIfView'] }) {
  const { t } = useTranslation(['world', 'terms']);
  const titleOf = useTitles();
  const open = safeguards.filter(({ status }) => OPEN_STATUSES.has(status));
  return (
    <section aria-labelledby="outcome" role="status">
      <Title order={2} id="outcome" mb="xs">
        {t(`terms:level.${levels.overall}`)}
      </Title>
      <Text mb="xs">{t('outcome.open', { count: open.length })}</Text>
      <List>
        {open.map(({ code, title, effect }) => (
          <List.Item key={code}>
            <Anchor component={Link} href={`/rulebook/${code}`}>
              {titleOf(code, title)}
            </Anchor>{' '}
            · {t(`terms:effect.${effect as 'blocks'}`)}
          </List.Item>
        ))}
      </List>
    </section>
  );
}
