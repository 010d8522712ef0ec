import { AppShell, Burger, Group, NavLink, Stack, Text } from '@mantine/core';
import { useDisclosure, useHotkeys } from '@mantine/hooks';
import { lazy, memo, useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { askFor } from './prefetch.js';
import type { Area, ScreenAt } from '../shared/app/area.js';
import { DemonstrationBanner } from './demonstration-banner.js';
import { Beside } from './error-boundary.js';
import { useMenuLabel } from './menu-label.js';
import { installSoon } from './install.js';
import { Offline } from './offline.js';
import { PersonMenu } from './person-menu.js';

const Guide = lazy(async () => ({ default: (await import('./guide.js')).Guide }));
const GUIDED = 'guided';
// eslint-disable-next-line no-restricted-globals -- a setting, and nothing about anybody
const settings = localStorage;

/** What happens elsewhere: not before what somebody came for. */
const Notice = lazy(() => import('../alerts/alerts/notice.js'));

/** What was written on the road leaves from whichever screen is open. */
const Unsent = lazy(() => import('../partners/partner/unsent.js'));

/** Comes when somebody first wants it. */
const Palette = lazy(async () => ({ default: (await import('./palette.js')).Palette }));

/** The entry of the menu under which a screen is found: its own, or that of the list it is opened from. */
function entryOf(here: string, areas: readonly Area[]): string | undefined {
  const entries = areas.flatMap(({ screens }) => screens.flatMap(({ path, menu }) => (menu === undefined ? [] : [path])));
  return entries.filter((path) => `${here}/`.startsWith(`${path}/`)).sort((one, other) => other.length - one.length)[0];
}

interface MenuProps {
  readonly area: Area;
  readonly entry: string | undefined;
  readonly onChoose: () => void;
}

interface EntryProps {
  readonly screen: ScreenAt;
  readonly label: string;
  /** Of the screen itself, or of one that is opened from it. */
  readonly current: 'page' | boolean;
  readonly onChoose: () => void;
}

const DRAWN_WITHIN_MS = 2_000;

/** Drawn anew only when it becomes the current one, or ceases to be. */
const Entry = memo(function Entry({ screen, label, current, onChoose }: EntryProps) {
  // Whoever comes back sees at once what was there before.
  const wasOpen = useRef(false);
  useEffect(() => {
    wasOpen.current ||= current === 'page';
  }, [current]);
  const choose = (): void => {
    if (!wasOpen.current) askFor(screen, {}, DRAWN_WITHIN_MS);
    onChoose();
  };
  return <NavLink component={Link} href={screen.path} active={current !== false} aria-current={current} label={label} onClick={choose} />;
});

function Menu({ area, entry, onChoose }: MenuProps) {
  const entryName = useMenuLabel();
  const [here] = useLocation();
  return area.screens
    .filter((screen) => screen.menu !== undefined)
    .map((screen) => (
      <Entry
        key={screen.path}
        screen={screen}
        label={entryName(area, screen.menu ?? '')}
        current={here === screen.path ? 'page' : entry === screen.path}
        onChoose={onChoose}
      />
    ));
}

/** Header, menu and place for a screen. */
export function Shell({
  areas,
  isLive,
  children,
}: {
  readonly areas: readonly Area[];
  readonly isLive: boolean;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation();
  const [isOpen, { toggle, close }] = useDisclosure();
  const [path] = useLocation();
  const [asked, setAsked] = useState(0);
  const [isGuided, setGuided] = useState(() => settings.getItem(GUIDED) === null);
  const guided = areas.find(({ guide, screens }) => guide !== undefined && screens.some((screen) => screen.path === path));
  const guide = (isWanted: boolean): void => {
    setGuided(isWanted);
    if (!isWanted) settings.setItem(GUIDED, 'yes');
    close();
  };
  useHotkeys([['mod+K', () => setAsked((count) => Math.max(count, 1))]], []);
  useEffect(() => installSoon(areas.filter(({ worksOffline }) => worksOffline)), [areas]);
  useEffect(() => {
    window.scrollTo(0, 0);
  }, [path]);
  return (
    <AppShell header={{ height: 56 }} navbar={{ width: 220, breakpoint: 'sm', collapsed: { mobile: !isOpen } }} padding="md">
      <a className="skip" href="#screen">
        {t('skip')}
      </a>
      <AppShell.Header px="md">
        <Group h="100%" justify="space-between" wrap="nowrap">
          <Group wrap="nowrap" gap="sm">
            <Burger opened={isOpen} onClick={toggle} hiddenFrom="sm" size="sm" aria-label={t('menu')} aria-expanded={isOpen} />
            <Text component={Link} href="/" fw={700} c="inherit" td="none" fz={{ base: 'sm', sm: 'md' }} style={{ whiteSpace: 'nowrap' }}>
              Return Safeguard
            </Text>
          </Group>
          <PersonMenu />
        </Group>
      </AppShell.Header>
      <AppShell.Navbar p="xs" aria-label={t('menu')} data-open={isOpen || undefined} style={{ overflowY: 'auto' }}>
        <Stack gap={2}>
          {areas
            .filter(({ screens }) => screens.some(({ menu }) => menu !== undefined))
            .map((area) => (
              <Menu key={area.screens[0]?.path} area={area} entry={entryOf(path, areas)} onChoose={close} />
            ))}
          {guided !== undefined && <NavLink component="button" label={t('guide.title')} onClick={() => guide(!isGuided)} />}
          <NavLink
            component="button"
            label={t('go-to')}
            description="Ctrl+K"
            visibleFrom="sm"
            onClick={() => setAsked((count) => count + 1)}
          />
        </Stack>
      </AppShell.Navbar>
      <AppShell.Main id="screen" tabIndex={-1}>
        <DemonstrationBanner />
        <Offline isLive={isLive} />
        {areas.some(({ worksOffline }) => worksOffline) && (
          <Beside>
            <Unsent />
          </Beside>
        )}
        {isGuided && guided !== undefined && (
          <Beside>
            <Guide area={guided} close={() => guide(false)} />
          </Beside>
        )}
        {children}
      </AppShell.Main>
      <Beside>
        <Notice />
      </Beside>
      {asked > 0 && (
        <Beside>
          <Palette areas={areas} asked={asked} />
        </Beside>
      )}
    </AppShell>
  );
}
