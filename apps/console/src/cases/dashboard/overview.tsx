import { Button, Stack } from '@mantine/core';
import { ChartColumn } from 'lucide-react';
import { lazy } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded, QueryErrors } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { OverviewLine } from './overview-line.js';
import { SetUp } from './overview-set-up.js';
import { useWaitingWork } from './overview-waiting.js';
import './overview.css';

const OverviewCases = lazy(() => import('./overview-cases.js'));

interface Props {
  readonly counts: components['schemas']['OverviewView'];
}

function WaitingForYou({ counts }: Props) {
  const { t } = useTranslation('dashboard');
  const { lines, queries } = useWaitingWork(counts);
  return (
    <Card title={t('overview.yours')} tone={lines.length > 0 ? 'action' : undefined}>
      {lines.map(({ name, href, count }) => (
        <OverviewLine key={name} href={href} label={t(`overview.${name}`)}>
          <strong>{count}</strong>
        </OverviewLine>
      ))}
      {lines.length === 0 && queries.every(({ isSuccess }) => isSuccess) && <SideNote>{t('overview.nothing')}</SideNote>}
      <QueryErrors queries={queries} />
    </Card>
  );
}

const PEOPLE_TONES = { unheard: 'danger', refused: 'waiting', leaving: 'info' } as const;

function PeopleToWatch({ counts }: Props) {
  const { t } = useTranslation('dashboard');
  const format = useFormat();
  return (
    <Card title={t('overview.people')}>
      <div className="overview-figures">
        {(['unheard', 'refused', 'leaving'] as const).map((name) => (
          <Link key={name} href={`/overview?list=${name}`} data-tone={counts[name] > 0 ? PEOPLE_TONES[name] : 'neutral'}>
            <span>{t(`overview.${name}`)}</span> <strong>{format.number(counts[name])}</strong>
          </Link>
        ))}
      </div>
    </Card>
  );
}

function OverdueWork({ counts: { overdue, overdueByOfficer } }: Props) {
  const { t } = useTranslation('dashboard');
  const format = useFormat();
  const accountName = useAccountName();
  if (overdue === 0) return null;
  return (
    <Card title={t('overview.overdue')}>
      {overdueByOfficer.length > 1 && (
        <OverviewLine href="/overview?list=overdue" label={t('overview.everybody')}>
          <strong>{format.number(overdue)}</strong>
        </OverviewLine>
      )}
      {overdueByOfficer.map(({ responsible, count }) => (
        <OverviewLine
          key={responsible}
          href={`/overview?${new URLSearchParams({ list: 'overdue', responsible }).toString()}`}
          label={responsible === 'nobody' ? t('overview.nobody') : accountName(responsible)}
        >
          <i data-tone="danger" style={{ inlineSize: `${String((35 * count) / overdue)}%` }} />
          <strong>{format.number(count)}</strong>
        </OverviewLine>
      ))}
    </Card>
  );
}

function Overview() {
  const { t } = useTranslation('dashboard');
  const overview = api.useQuery('get', '/api/returns/overview');
  return (
    <Page
      title={t('menu.overview')}
      actions={
        <Button component={Link} href="/decisions" variant="default" leftSection={<ChartColumn />}>
          {t('overview.report')}
        </Button>
      }
    >
      <Loaded query={overview}>
        {(counts) => (
          <div className="overview">
            <Stack>
              <WaitingForYou counts={counts} />
              <PeopleToWatch counts={counts} />
              <OverdueWork counts={counts} />
            </Stack>
            <SetUp />
          </div>
        )}
      </Loaded>
    </Page>
  );
}

/** A senior officer's first page: what needs attention in the whole unit, or the list behind one of its lines. */
export function Screen() {
  return useSearchParams()[0].has('list') ? <OverviewCases /> : <Overview />;
}
