import { Text } from '@mantine/core';
import { use } from 'react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Reports } from '../../shared/app/reports.js';
import { Page } from '../../shared/ui/page.js';
import '../case-page/case-page.css';

/** One tab of the page "Reports". Each tab is a screen with its own address. */
export function ReportPage({ actions, children }: Pick<ComponentProps<typeof Page>, 'actions' | 'children'>) {
  const { t } = useTranslation();
  const [here] = useLocation();
  const allowed = use(Reports);
  const enabled = allowed.some(({ feature }) => feature !== undefined);
  const features = api.useQuery('get', '/api/statistics/intake/features', {}, { enabled });
  // If the request fails, every tab is offered, so that no report becomes unreachable.
  const reports = allowed.filter(
    ({ path, feature }) => feature === undefined || path === here || features.isError || features.data?.items.includes(feature) === true,
  );
  return (
    <Page title={t('reports')} actions={actions} isWide>
      <nav className="case-tabs" aria-label={t('reports')}>
        {reports.map(({ path, label }) => (
          <Link key={path} href={path} aria-current={path === here ? 'page' : undefined}>
            {label}
          </Link>
        ))}
      </nav>
      <Text fw={600} className="only-on-paper">
        {reports.find(({ path }) => path === here)?.label}
      </Text>
      {children}
    </Page>
  );
}
