import { Anchor, Button, Fieldset, Stack, Text } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useMe } from '../../shared/app/person.js';
import { Citations } from '../../shared/rules/citations.js';
import { useRules } from '../../shared/rules/rules.js';
import { isOpenTo } from '../../shared/app/area.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { SideNote } from '../../shared/ui/notes.js';
import { TextList } from '../../shared/ui/text-list.js';
import { WhetherSpoken } from '../call/call-outcome.js';
import { useReasonText } from '../travellers/who-travels.js';
import { WORLD } from '../../countries/world/area.js';
import { COUNTRY_DATA_SAFEGUARDS } from './assessment.js';
import { isProhibited } from './bars.js';
import type { Step } from './easiest-options.js';
import { Waiver } from './waiver.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';
import type { Reasons } from './safeguard-reasons.js';
import { SafeguardOption } from './safeguard-option.js';

const Figures = lazy(() => import('../history/figures.js'));

interface Props {
  readonly planned: PlannedReturn;
  readonly open: OpenSafeguard;
  readonly reasons: Reasons | undefined;
  /** The options for satisfying the safeguard, shortest first. */
  readonly ways: readonly (readonly Step[])[];
}

export function SafeguardDetail({ planned, open, reasons, ways }: Props) {
  const reviewed = reasons?.safeguards.find(({ code }) => code === open.code);
  const { t } = useTranslation(['case', 'case-page']);
  const becauseOf = useReasonText(planned);
  const { wordingOf } = useRules();
  const [showsOtherOptions, setShowsOtherOptions] = useState(false);
  const because = reviewed?.because ?? [];
  // With an adverse record, the usual remedy does not fit: it would ask for documents that may already be on file.
  const hasAdverseRecord = open.standing === 'adverse' && because.some(({ expression }) => expression.includes('against('));
  // Treat a refused return with an adverse bar as final: no document for another safeguard could make it possible.
  const isSettled = planned.state === 'refused' && planned.openSafeguards.some(({ bar }) => bar === 'adverse');
  const mustRefuse = open.bar === 'adverse' || isProhibited(planned) || isSettled;
  const remedy = (): string => {
    if (mustRefuse) return t('case-page:next.bar-adverse');
    if (hasAdverseRecord) return t('safeguard.finding');
    return open.standing === 'unanswered' && COUNTRY_DATA_SAFEGUARDS.has(open.code)
      ? t('case-page:next.country-data')
      : wordingOf(open.code, 'remedy', open.nextStep);
  };
  const [shortest = [], ...others] = mustRefuse ? [] : ways;
  const me = useMe();
  const mayWaive = me.may('return.decide') && open.lift !== null && !mustRefuse;
  return (
    <Stack gap="xs">
      <Text>{wordingOf(open.code, 'question', open.question ?? '')}</Text>
      <SideNote>{wordingOf(open.code, 'explanation', reviewed?.explanation)}</SideNote>
      <Suspense>{open.code === 'SG-33' && <WhetherSpoken caseRef={planned.caseRef} />}</Suspense>
      {because.length > 0 && (
        <div>
          <Text fw={600}>{t('safeguard.why')}</Text>
          <TextList size="sm" items={[...new Set(because.map(becauseOf))]} />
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
      {others.length > 0 && !showsOtherOptions && (
        <Button variant="subtle" w="fit-content" onClick={() => setShowsOtherOptions(true)}>
          {t('safeguard.other-ways')}
        </Button>
      )}
      {showsOtherOptions &&
        others.map((way) => (
          <Fieldset key={JSON.stringify(way)} legend={t('safeguard.instead')}>
            <SafeguardOption planned={planned} safeguard={open.code} way={way} />
          </Fieldset>
        ))}
      {mayWaive && <Waiver planned={planned} open={open} />}
      <Disclosure title={t('safeguard.sources')}>
        <Citations code={open.code} abbreviated={open.source} asOf={planned.review?.asOf} state={reasons?.state} />
        {isOpenTo(me, WORLD) && (
          <Anchor component={Link} href={`/rulebook/${open.code}`} size="sm">
            {t('safeguard.rule')}
          </Anchor>
        )}
      </Disclosure>
    </Stack>
  );
}
