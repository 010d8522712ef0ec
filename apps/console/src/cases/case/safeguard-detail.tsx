import { Anchor, Button, Fieldset, List, Spoiler, Stack, Text } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useMe } from '../../shared/app/person.js';
import { Citations } from '../../shared/rules/citations.js';
import { useRules } from '../../shared/rules/rules.js';
import { useBecause } from '../travellers/who-travels.js';
import { WORLD } from '../../countries/world/area.js';
import { OF_COUNTRY_DATA } from './assessment.js';
import { isProhibited } from './bars.js';
import type { Step } from './easiest-options.js';
import { Waiver } from './waiver.js';
import { isAuthority } from '../officer/worklist-filter.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';
import type { Reasons } from './safeguard-reasons.js';
import { SafeguardOption } from './safeguard-option.js';

const Figures = lazy(() => import('../history/figures.js'));

interface Props {
  readonly planned: PlannedReturn;
  readonly open: OpenSafeguard;
  readonly reasons: Reasons | undefined;
  /** The shortest first. */
  readonly ways: readonly (readonly Step[])[];
}

export function SafeguardDetail({ planned, open, reasons, ways }: Props) {
  const reviewed = reasons?.safeguards.find(({ code }) => code === open.code);
  const { t } = useTranslation(['case', 'case-page']);
  const becauseOf = useBecause(planned);
  const { wordingOf } = useRules();
  const [isWider, widen] = useState(false);
  const because = reviewed?.because ?? [];
  // The usual remedy asks for papers that may all be there.
  const isFoundAgainst = open.standing === 'adverse' && because.some(({ expression }) => expression.includes('against('));
  // No document for another safeguard could make a prohibited return possible.
  const isSettled = planned.state === 'refused' && planned.openSafeguards.some(({ bar }) => bar === 'adverse');
  const mustRefuse = open.bar === 'adverse' || isProhibited(planned) || isSettled;
  const remedy = (): string => {
    if (mustRefuse) return t('case-page:next.bar-adverse');
    if (isFoundAgainst) return t('safeguard.finding');
    return open.standing === 'unanswered' && OF_COUNTRY_DATA.has(open.code)
      ? t('case-page:next.country-data')
      : wordingOf(open.code, 'remedy', open.nextStep);
  };
  const [shortest = [], ...others] = mustRefuse ? [] : ways;
  const { roles } = useMe();
  const mayLift = isAuthority(roles) && open.lift !== null && !mustRefuse;
  return (
    <Stack gap="sm">
      <Text>{wordingOf(open.code, 'question', open.question ?? '')}</Text>
      <Text size="sm">{wordingOf(open.code, 'explanation', reviewed?.explanation)}</Text>
      {because.length > 0 && (
        <div>
          <Text fw={600}>{t('safeguard.why')}</Text>
          <List size="sm">
            {[...new Set(because.map(becauseOf))].map((one) => (
              <List.Item key={one}>{one}</List.Item>
            ))}
          </List>
          {reasons !== undefined && (
            <Suspense>
              <Figures destination={reasons.destination} conditions={because.map(({ expression }) => expression)} />
            </Suspense>
          )}
        </div>
      )}
      {!isSettled && (
        <>
          <Text fw={600}>{t('safeguard.way')}</Text>
          {shortest.length === 0 ? <Text>{remedy()}</Text> : <SafeguardOption planned={planned} safeguard={open.code} way={shortest} />}
        </>
      )}
      {others.length > 0 && !isWider && (
        <Button variant="subtle" w="fit-content" onClick={() => widen(true)}>
          {t('safeguard.other-ways')}
        </Button>
      )}
      {isWider &&
        others.map((way) => (
          <Fieldset key={JSON.stringify(way)} legend={t('safeguard.instead')}>
            <SafeguardOption planned={planned} safeguard={open.code} way={way} />
          </Fieldset>
        ))}
      {mayLift && <Waiver planned={planned} open={open} />}
      <Spoiler maxHeight={0} showLabel={t('safeguard.sources')} hideLabel={t('safeguard.hide-sources')}>
        <Citations code={open.code} abbreviated={open.source} asOf={planned.review?.asOf} />
        {roles.some((role) => WORLD.roles.includes(role)) && (
          <Anchor component={Link} href={`/rulebook/${open.code}`} size="sm">
            {t('safeguard.rule')}
          </Anchor>
        )}
      </Spoiler>
    </Stack>
  );
}
