import { Anchor, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { isolated } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Page } from '../../shared/ui/page.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { Comparison } from './comparison.js';
import { useMatches } from './identity-match.js';
import type { IdentityMatch } from './identity-match.js';
import { MatchDecision } from './match-decision.js';

function Match({ caseRef, match }: { readonly caseRef: string; readonly match: IdentityMatch }) {
  const { t } = useTranslation('matches');
  const organisationName = useOrganisationName();
  const { matchId, otherCaseRef, authority, strength, decided } = match;
  return (
    <Paper component="section" aria-labelledby={matchId} withBorder p="sm">
      <Stack>
        <Group justify="space-between">
          <Title order={2} id={matchId}>
            {otherCaseRef === null ? (
              t('case.foreign', { authority: organisationName(authority) })
            ) : (
              <Anchor component={Link} href={`/returns/${otherCaseRef}`} inherit>
                {t('case.own', { number: isolated(caseNumberOf(otherCaseRef)) })}
              </Anchor>
            )}
          </Title>
          <StatusBadge tone={decided === null ? 'waiting' : 'success'}>{t(decided ?? strength)}</StatusBadge>
        </Group>
        {decided === null && <Text>{t(`${strength}.effect`)}</Text>}
        <Comparison caseRef={caseRef} match={match} />
        {otherCaseRef === null && <Text size="sm">{t('foreign')}</Text>}
        <MatchDecision caseRef={caseRef} match={match} />
      </Stack>
    </Paper>
  );
}

/** Compares each person with their possible match on another case, and records whether they are the same person. */
export function Screen() {
  const { t } = useTranslation('matches');
  const { caseRef = '' } = useParams();
  const found = useMatches(caseRef);
  return (
    <Page title={t('title')}>
      <Anchor component={Link} href={`/returns/${caseRef}`} w="fit-content">
        {t('back', { number: isolated(caseNumberOf(caseRef)) })}
      </Anchor>
      <Loaded query={found}>
        {({ items }) => (
          <>
            <Text>{t(items.length === 0 ? 'none' : 'intro')}</Text>
            {items.map((match) => (
              <Match key={match.matchId} caseRef={caseRef} match={match} />
            ))}
          </>
        )}
      </Loaded>
    </Page>
  );
}
