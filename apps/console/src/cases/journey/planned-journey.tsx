import { Button, Checkbox, Group, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TakeAlong } from './companions.js';
import type { Relative } from './companions.js';
import { JourneyForm } from './journey-form.js';
import type { DateLimits } from './leg-fields.js';
import type { Destination } from './typed-leg.js';
import { Legs } from './legs.js';
import type { Journey } from './legs.js';
import { Others, TakeOff } from './shared-journey.js';
import { useJourneyDetails } from './journey-details.js';

function CallOff({
  journey: { journeyId, version, departsAt },
  caseRef,
  onDone,
}: {
  readonly journey: Journey;
  readonly caseRef: string;
  readonly onDone: () => void;
}) {
  const { t } = useTranslation('journey');
  const [reason, setReason] = useState('');
  const [hasLeft] = useState(() => Date.parse(departsAt) <= Date.now());
  // Calling it off for all would end the alarm for whoever flew with no departure on record.
  const [isNoShow, setNoShow] = useState(hasLeft);
  const cancel = api.useMutation('delete', '/api/journeys/{journeyId}', { onSuccess: onDone });
  return (
    <form
      aria-label={t('call-off')}
      onSubmit={(event) => {
        event.preventDefault();
        cancel.mutate({
          params: { path: { journeyId }, header: { 'If-Match': `"${version}"` } },
          body: { ...(reason.trim() !== '' && { reason }), ...(isNoShow && { noShow: caseRef }) },
        });
      }}
    >
      {hasLeft && (
        <Checkbox
          mb="xs"
          label={t('call-off.no-show')}
          checked={isNoShow}
          onChange={({ currentTarget }) => setNoShow(currentTarget.checked)}
        />
      )}
      <Group align="flex-end">
        <TextInput
          flex={1}
          label={t('call-off.why')}
          maxLength={400}
          value={reason}
          onChange={({ currentTarget }) => setReason(currentTarget.value)}
        />
        <Button type="submit" color="red" variant="outline" loading={cancel.isPending}>
          {t('call-off')}
        </Button>
        <Button variant="subtle" onClick={onDone}>
          {t('cancel')}
        </Button>
      </Group>
      {cancel.error !== null && <ProblemNotice error={cancel.error} isWrite />}
    </form>
  );
}

/** A journey as it is planned; until the person leaves it can be moved or called off, and everybody concerned is told. */
export function Planned({
  journey,
  caseRef,
  relatives,
  destination,
  isMetByAnother = false,
  canChange,
  mustChange = false,
  limits,
  children,
}: {
  readonly journey: Journey;
  readonly caseRef: string;
  readonly relatives: readonly Relative[];
  readonly destination: Destination;
  readonly isMetByAnother?: boolean;
  readonly canChange: boolean;
  /** Changing it is the next action. */
  readonly mustChange?: boolean;
  readonly limits?: DateLimits;
  /** Shown below the legs. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('journey');
  const [isOpen, setOpen] = useState(false);
  const [doing, setDoing] = useState<'change' | 'call-off' | 'take-off' | 'take-along'>();
  const [shownAt] = useState(() => Date.now());
  const others = (journey.returns ?? []).filter((other) => other !== caseRef);
  const notOnIt = relatives.filter((relative) => journey.returns?.includes(relative.caseRef) === false);
  // Once it has left, it is called off for a no-show.
  const isAhead = Date.parse(journey.departsAt) > shownAt;
  const acts = [
    'change',
    'call-off',
    ...(isAhead && others.length > 0 ? (['take-off'] as const) : []),
    ...(isAhead && notOnIt.length > 0 ? (['take-along'] as const) : []),
  ] as const;
  const isDone = (): void => {
    setDoing(undefined);
    setOpen(false);
  };
  const { opened, isOutdated } = useJourneyDetails(journey, isOpen);
  const whole = isOpen ? opened.data : undefined;
  const form = doing === 'change' && whole === undefined ? undefined : doing;
  return (
    <Stack gap="xs">
      <Legs journey={whole === undefined || isOutdated ? journey : whole} />
      {children}
      <Others others={others} canChange={canChange} />
      {isOpen && opened.error !== null && <ProblemNotice error={opened.error} retry={() => void opened.refetch()} />}
      {form === undefined && (
        <Group>
          {!isOpen && (
            <Button size="xs" variant="default" onClick={() => setOpen(true)}>
              {t('receiver')}
            </Button>
          )}
          {canChange &&
            acts.map((act) => (
              <Button
                key={act}
                size="xs"
                variant={mustChange && act === 'change' ? 'filled' : 'default'}
                onClick={() => {
                  setDoing(act);
                  setOpen(act === 'change');
                }}
              >
                {t(act)}
              </Button>
            ))}
        </Group>
      )}
      {form === 'change' && whole !== undefined && (
        <JourneyForm
          journey={whole}
          caseRef={caseRef}
          limits={limits}
          returns={[]}
          destination={destination}
          isMetByAnother={isMetByAnother}
          onDone={isDone}
        />
      )}
      {form === 'call-off' && <CallOff journey={journey} caseRef={caseRef} onDone={isDone} />}
      {form === 'take-along' && <TakeAlong journey={journey} relatives={notOnIt} onDone={isDone} />}
      {form === 'take-off' && <TakeOff journey={journey} others={others} onDone={isDone} />}
    </Stack>
  );
}
