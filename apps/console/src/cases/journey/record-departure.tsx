import { Button, Checkbox, Group, List, Paper, Stack, Text } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { OneConsent } from '../oversight/consents.js';
import { PastDeparture } from './past-departure.js';
import type { Prospect } from './travel.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly prospect: Prospect;
  readonly readAt: number;
  readonly isNext: boolean;
  readonly isConfirming: boolean;
  readonly setConfirming: (isConfirming: boolean) => void;
}

const CLOCK_TICK_MS = 10_000;

function Confirmation({ planned: { caseRef, revision }, prospect, setConfirming }: Props) {
  const { t } = useTranslation('journey');
  const format = useFormat();
  const depart = api.useMutation('post', '/api/returns/{caseRef}/departure');
  const [now, setNow] = useState(() => new Date());
  const panel = useRef<HTMLDivElement>(null);
  // The question takes the focus, not its button: a second press of Enter must not answer it.
  useEffect(() => {
    panel.current?.focus();
    const clock = setInterval(() => setNow(new Date()), CLOCK_TICK_MS);
    return () => clearInterval(clock);
  }, []);
  const leg = prospect.journeys[0]?.legs[0];
  return (
    <Paper ref={panel} tabIndex={-1} role="group" aria-labelledby="leaving-now" withBorder p="sm" maw={640}>
      <Stack gap="xs">
        <Text fw={700} id="leaving-now">
          {t('depart.question', { when: format.zoned(now.toISOString(), leg?.departsZone), carrier: leg?.carrier ?? '' })}
        </Text>
        <Text size="sm">{t('depart.means')}</Text>
        {depart.error !== null && <ProblemNotice error={depart.error} isWrite />}
        <Group>
          <Button
            loading={depart.isPending}
            onClick={() => depart.mutate({ params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } }, body: {} })}
          >
            {t('depart.confirm')}
          </Button>
          <Button variant="default" onClick={() => setConfirming(false)}>
            {t('not-yet')}
          </Button>
        </Group>
      </Stack>
    </Paper>
  );
}

/** Earlier steps of the timeline show these, or they end when the day of travel comes. */
const SHOWN_ELSEWHERE = ['not-told', 'T-08', 'no-journey', 'receiver-not-accepted', 'outside-window', 'not-the-journey-planned'];

function Obstacles({ planned, prospect }: Pick<Props, 'planned' | 'prospect'>) {
  const { t } = useTranslation('journey');
  const reasonOf = useReasons();
  const left = prospect.obstacles.filter(({ code, guard }) =>
    guard === 'G-11' ? code === 'arrival-hour' : !SHOWN_ELSEWHERE.includes(code),
  );
  if (left.length === 0) return null;
  return (
    <div>
      <Text fw={600}>{t('still-needed')}</Text>
      <List spacing="xs" size="sm">
        {left.map(({ code, guard }) => (
          <List.Item key={guard + code}>
            {reasonOf(code, guard)}
            {code === 'not-named-to-partner' && <OneConsent planned={planned} code="CN-02" />}
          </List.Item>
        ))}
      </List>
    </div>
  );
}

/** Records the departure of an approved return. Once the journey has left, "now" must be stated: checks ticked during the flight would clear it. */
export function RecordDeparture(props: Props) {
  const { planned, prospect, readAt, isNext, isConfirming, setConfirming } = props;
  const { t } = useTranslation('journey');
  const [isDelayed, setDelayed] = useState(false);
  const [journey, another] = prospect.journeys;
  // With several journeys every time is refused.
  const hasLeft = journey !== undefined && another === undefined && Date.parse(journey.departsAt) <= readAt;
  const isClear = prospect.obstacles.length === 0;
  const leavesNow = isClear && (!hasLeft || isDelayed);
  return (
    <>
      <Obstacles planned={planned} prospect={prospect} />
      {hasLeft && isClear && (
        <Checkbox label={t('delayed')} checked={isDelayed} onChange={({ currentTarget }) => setDelayed(currentTarget.checked)} />
      )}
      {leavesNow && <Text>{t('nothing-left')}</Text>}
      {leavesNow &&
        (isConfirming ? (
          <Confirmation {...props} />
        ) : (
          <Button w="fit-content" variant={isNext ? 'filled' : 'default'} onClick={() => setConfirming(true)}>
            {t('depart')}
          </Button>
        ))}
      {hasLeft && !leavesNow && <PastDeparture planned={planned} journey={journey} />}
    </>
  );
}
