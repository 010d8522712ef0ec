import type { ScreenRoute } from '../../shared/app/area.js';

export const TABS = ['overview', 'tasks', 'review', 'support', 'documents', 'decision', 'history'] as const;
export type Tab = (typeof TABS)[number];

/** The address of a tab. The overview is at the address of the case. */
export const tabPath = (caseRef: string, tab: Tab): string => `/returns/${caseRef}${tab === 'overview' ? '' : `/${tab}`}`;

export const CASE_PREFETCH = { words: ['officer', 'case', 'case-page', 'tasks'], asks: [{ path: '/api/returns/{caseRef}' }] } as const;

/** Declares one screen for each tab, all rendered by the same module. */
export const caseScreens = (load: ScreenRoute['load'], tabs: readonly Tab[] = TABS): ScreenRoute[] =>
  tabs.map((tab) => ({ path: tabPath(':caseRef', tab), load, ...CASE_PREFETCH }));
