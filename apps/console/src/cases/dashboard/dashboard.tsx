import { Paper, SimpleGrid, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { BarChart } from '../../shared/ui/bar-chart.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { STATE_TONES } from '../../shared/ui/state-badge.js';
import type { Tone } from '../../shared/ui/status-badge.js';
import { useTitles } from '../../shared/ui/titles.js';
import { ReportPage } from './report-page.js';

type Figures = components['schemas']['FiguresView'];

/** A headline number. `isWarning` colours it unless it is zero. */
function Total({ label, count, isWarning = false }: { readonly label: string; readonly count: number; readonly isWarning?: boolean }) {
  const format = useFormat();
  return (
    <Paper withBorder radius="lg" shadow="xs" px="md" py="sm" data-tone="danger">
      <SideNote>{label}</SideNote>
      <Text fz="1.75rem" fw={650} lh={1.2} c={isWarning && count > 0 ? 'var(--tone)' : 'inherit'}>
        {format.number(count)}
      </Text>
    </Paper>
  );
}

interface ChartProps {
  readonly title: string;
  /** The heading of the first column. */
  readonly of: string;
  readonly figures: readonly { readonly label: string; readonly count: number; readonly tone?: Tone }[];
}

function ChartCard({ title, of, figures }: ChartProps) {
  const { t } = useTranslation('dashboard');
  const format = useFormat();
  const bars = figures.map(({ count, ...bar }) => ({ ...bar, text: format.number(count), length: count }));
  return (
    <Card title={title}>
      {figures.some(({ count }) => count > 0) ? (
        <BarChart label={title} head={[of, t('cases')]} bars={bars} />
      ) : (
        <Text c="dimmed">{t('none')}</Text>
      )}
    </Card>
  );
}

function Charts({ total, overdue, waitsAfterRefusal, stages, waiting, safeguards }: Figures) {
  const { t } = useTranslation(['dashboard', 'terms']);
  const titleOf = useTitles();
  const countIn = (wanted: string): number => stages.find(({ stage }) => stage === wanted)?.count ?? 0;
  return (
    <>
      <SimpleGrid cols={{ base: 2, md: 5 }}>
        <Total label={t('open')} count={total} />
        <Total label={t('terms:state.ready-for-decision')} count={countIn('ready-for-decision')} />
        <Total label={t('terms:state.suspended')} count={countIn('suspended')} isWarning />
        <Total label={t('after-refusal')} count={waitsAfterRefusal} />
        <Total label={t('overdue')} count={overdue} isWarning />
      </SimpleGrid>
      <SimpleGrid cols={{ base: 1, lg: 2 }} style={{ alignItems: 'start' }}>
        <Stack miw={0}>
          <ChartCard
            title={t('stages')}
            of={t('stage')}
            figures={stages
              .filter(({ count }) => count > 0)
              .map(({ stage, count }) => {
                const word = stage === 'assessment' ? 'in-preparation' : stage;
                if (word === 'blocked') return { label: t('held'), count, tone: 'danger' };
                return { label: t(`terms:state.${word}`), count, tone: STATE_TONES[word] };
              })}
          />
          <ChartCard
            title={t('waiting')}
            of={t('time')}
            figures={waiting.map(({ fromDays: from, toDays: to, count }) => ({
              label: to === null ? t('days.from', { from }) : t('days.between', { from, to }),
              count,
            }))}
          />
        </Stack>
        <ChartCard
          title={t('safeguards')}
          of={t('safeguard')}
          figures={safeguards.map(({ code, count }) => ({ label: titleOf(code), count }))}
        />
      </SimpleGrid>
    </>
  );
}

/** Working figures on the user's own caseload. Publishable statistics, with small numbers suppressed, are another tab. */
export function Screen() {
  const { t } = useTranslation('dashboard');
  const figures = api.useQuery('get', '/api/returns/figures');
  return (
    <ReportPage>
      <SideNote>{t('explained')}</SideNote>
      <Loaded query={figures}>{(loaded) => <Charts {...loaded} />}</Loaded>
    </ReportPage>
  );
}
