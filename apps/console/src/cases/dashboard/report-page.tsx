import { Text } from '@mantine/core';
import { use } from 'react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { Reports } from '../../shared/app/reports.js';
import { Page } from '../../shared/ui/page.js';
import '../case-page/case-page.css';

/** One tab of the page "Reports". Each tab is a screen with its own address. */
export function ReportPage({ actions, children }: Pick<ComponentProps<typeof Page>, 'actions' | 'children'>) {
  const { t } = useTranslation();
  const [here] = useLocation();
  const reports = use(Reports);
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
