import { Stack } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Page } from '../../shared/ui/page.js';
import { BarNotice } from '../case/bar-notice.js';
import { tabPath } from '../case/case-tabs.js';
import type { Tab } from '../case/case-tabs.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { PersonName } from '../officer/person-name.js';
import { useFocusHashTarget } from './focus-hash-target.js';
import './case-page.css';

const REVIEWED_WITHIN_MS = 1_500;

export const useCase = (caseRef: string) =>
  api.useQuery(
    'get',
    '/api/returns/{caseRef}',
    { params: { path: { caseRef } } },
    // Poll while the case is under review. A review takes about a second and sends no live update if its outcome is unchanged.
    { refetchInterval: ({ state: { data } }) => (data?.state === 'under-review' ? REVIEWED_WITHIN_MS : false) },
  );

/** A page whose title is the case number. */
export function CaseFrame({ caseRef, children }: { readonly caseRef: string; readonly children: ReactNode }) {
  const { t } = useTranslation('officer');
  useFocusHashTarget();
  return (
    <Page title={t('case.title', { reference: caseNumberOf(caseRef) })} subject={<PersonName caseRef={caseRef} />}>
      {children}
    </Page>
  );
}

interface TabsProps {
  readonly planned: PlannedReturn;
  readonly tabs: readonly Tab[];
  /** Replaces the usual names of some tabs. */
  readonly labels?: Readonly<Partial<Record<Tab, string>>>;
  readonly children: (tab: Tab) => ReactNode;
}

/** Each tab has its own address, so the tabs are links and the browser's back button works. */
export function CaseTabs({ planned, tabs, labels, children }: TabsProps) {
  const { caseRef } = planned;
  const { t } = useTranslation('case-page');
  const [path] = useLocation();
  const current = tabs.find((tab) => tabPath(caseRef, tab) === path) ?? 'overview';
  return (
    <>
      <nav className="case-tabs" aria-label={t('tabs')}>
        {tabs.map((tab) => (
          <Link key={tab} href={tabPath(caseRef, tab)} aria-current={tab === current ? 'page' : undefined}>
            {labels?.[tab] ?? t(`tab.${tab}`)}
          </Link>
        ))}
      </nav>
      {current !== 'overview' && <BarNotice planned={planned} />}
      <Stack className="case-tab" data-empty={t('tab.empty')}>
        {children(current)}
      </Stack>
    </>
  );
}
