import { Anchor, Paper, Stack, Text, Title } from '@mantine/core';
import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { Reports } from '../../shared/app/reports.js';
import { useFormat } from '../../shared/ui/format.js';

/** Reports that need no finished quarter. */
const CURRENT = ['/dashboard', '/self-assessment', '/plan-figures'];

function firstDayOfNextQuarter(now: Date): string {
  const month = now.getUTCMonth();
  return new Date(Date.UTC(now.getUTCFullYear(), month - (month % 3) + 3)).toISOString();
}

interface Props {
  readonly covers: string;
  /** The day of the next count, if it is not the start of the next quarter. */
  readonly on?: string;
}

/** Shown before any period has been counted. Says when figures will come, what they will cover, and where to find current ones. */
export function FirstFigures({ covers, on }: Props) {
  const { t } = useTranslation('statistics');
  const format = useFormat();
  const current = use(Reports).find(({ path }) => CURRENT.includes(path));
  const [firstDay] = useState(() => firstDayOfNextQuarter(new Date()));
  return (
    <Paper withBorder bg="var(--shade)" p="lg" maw={720}>
      <Stack gap="xs" align="flex-start">
        <Title order={2}>{t('first.title', { day: format.dayInWords(on ?? firstDay) })}</Title>
        <Text>{covers}</Text>
        {current !== undefined && (
          <Anchor component={Link} href={current.path}>
            {t('first.current', { report: current.label })}
          </Anchor>
        )}
      </Stack>
    </Paper>
  );
}
