import { Anchor, Button, Checkbox, Group, Paper, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useFacts } from '../../shared/facts/facts.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { isFlag } from '../world/flags.js';
import { formFor, isDue } from './destination.js';
import type { CheckStatus, Destination } from './destination.js';
import { StatusBadge, useExpiry } from './status.js';

/** Shows one kind of outstanding work, with a link to the page on which it is done. */
function Need({ title, href, children }: { readonly title: string; readonly href?: string; readonly children: ReactNode }) {
  return (
    <Text size="sm">
      {href === undefined ? (
        <strong>{title}</strong>
      ) : (
        <Anchor component={Link} href={href} inherit fw={700}>
          {title}
        </Anchor>
      )}
      : {children}
    </Text>
  );
}

type Gap = Pick<CheckStatus, 'status' | 'staleOn'> & { readonly name: string };

function Needs({ destination: { country, checks, dimensions, reports, events } }: { readonly destination: Destination }) {
  const { t } = useTranslation(['readiness', 'terms']);
  const format = useFormat();
  const { nameOf } = useFacts();
  const expiryOf = useExpiry();
  /** Items that expire on the same day are listed together. */
  const listed = (gaps: readonly Gap[]): string =>
    [...new Set(gaps.map(expiryOf))]
      .map((expiry) => {
        const alike = gaps.filter((gap) => expiryOf(gap) === expiry);
        const names = alike.map(({ name }) => name).join(comma());
        return alike[0]?.status === 'missing' ? names : `${names} (${expiry})`;
      })
      .join(' · ');
  const due = checks.filter(isDue).map((check) => ({ ...check, name: t(`check.${check.check}`) }));
  const [nextDue] = checks.flatMap(({ staleOn }) => staleOn ?? []).sort();
  const confirmed = new Set(events.flatMap(({ flag, value }) => (value === 'yes' && isFlag(flag) ? [t(`terms:flag.${flag}`)] : [])));
  return (
    <>
      {due.length > 0 && <Need title={t('need.checks')}>{listed(due)}</Need>}
      {due.length === 0 && nextDue !== undefined && <Text size="sm">{t('next-check', { when: format.day(nextDue) })}</Text>}
      {dimensions.length > 0 && (
        <Need title={t('need.figures')} href="/indicator-imports">
          {listed(dimensions.map((gap) => ({ ...gap, name: nameOf(gap.code) })))}
        </Need>
      )}
      {reports.length > 0 && (
        <Need title={t('need.reports')} href={`/countries/${country}`}>
          {reports.map((flag) => t(`terms:flag.${flag}`)).join(comma())}
        </Need>
      )}
      {confirmed.size > 0 && (
        <Need title={t('on-record')} href={`/countries/${country}`}>
          {[...confirmed].join(comma())}
        </Need>
      )}
    </>
  );
}

interface Props {
  readonly destination: Destination;
  readonly isSelected: boolean;
  readonly onSelect: (isSelected: boolean) => void;
}

/** Shows a country and the data that it lacks. */
export function DestinationCard({ destination, isSelected, onSelect }: Props) {
  const { t } = useTranslation(['readiness', 'terms']);
  const format = useFormat();
  const { country, level, status, openReturns, transitReturns } = destination;
  const name = format.country(country);
  const summary = [
    ...(openReturns > 0 ? [t('returns', { most: format.atMost(openReturns) })] : []),
    ...(transitReturns > 0 ? [t('transit', { most: format.atMost(transitReturns) })] : []),
    t(`terms:level.${level}`),
  ];
  return (
    <Paper withBorder p="sm" component="li">
      <Group align="flex-start" wrap="nowrap" gap="sm">
        <Checkbox
          size="md"
          aria-label={`${t('select')}: ${name}`}
          checked={isSelected}
          onChange={({ currentTarget }) => onSelect(currentTarget.checked)}
        />
        <Group flex={1} miw={0} align="flex-start" gap="sm">
          <Stack gap={4} flex="1 1 20rem" miw={0}>
            <Group gap="xs">
              <Anchor component={Link} href={`/countries/${country}`} fw={600}>
                {name}
              </Anchor>
              <StatusBadge status={status} />
            </Group>
            <SideNote>{summary.join(' · ')}</SideNote>
            <Needs destination={destination} />
          </Stack>
          <Button component={Link} href={formFor([country])} variant="default" aria-label={`${t('record')}: ${name}`}>
            {t('record')}
          </Button>
        </Group>
      </Group>
    </Paper>
  );
}
