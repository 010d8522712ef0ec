import { Alert, Button, Checkbox, Group, Radio, Stack, Text, TextInput, Title } from '@mantine/core';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { ExplainedIn, soleLanguageOf } from '../../shared/ui/explained-in.js';
import { comma } from '../../shared/ui/format.js';
import { DateTimeField, deviceTimeToInstant } from '../../shared/ui/date-time-field.js';

const PARTIES = ['person', 'representative', 'guardian'] as const;
type Party = (typeof PARTIES)[number];

interface Props {
  readonly caseRef: string;
  readonly revision: number;
  /** The language of the letter. */
  readonly written: string;
  /** The person's languages. */
  readonly spoken: readonly string[];
  /** While the return is on hold, "understood" has no effect, but "not understood" still cancels earlier notifications. */
  readonly isOnHold: boolean;
  /** A refusal has no objection period. */
  readonly isRefusal: boolean;
  /** The parties still to be notified, according to the letter. Users without a letter learn this from the response after recording. */
  readonly stillToTell?: readonly Party[] | undefined;
  /** Distinguishes this decision from the next one on the same case. */
  readonly decision: string;
  /** The decision time from the letter, if the user can read one. */
  readonly decidedAt?: string;
  /** Called when the objection period has started. */
  readonly onStarted?: (() => void) | undefined;
}

const JUST_NOW = { hour: '', document: '' };

const dated = ({ hour, document }: typeof JUST_NOW) =>
  hour === '' ? {} : { happenedAt: deviceTimeToInstant(hour), ...(document.trim() === '' ? {} : { document: document.trim() }) };

function Form({ caseRef, revision, written, spoken, isOnHold, isRefusal, stillToTell, decidedAt, onStarted }: Props) {
  const { t } = useTranslation('printouts');
  const notify = api.useMutation('post', '/api/returns/{caseRef}/notified', { meta: { takesAnyRevision: true } });
  const [notified, setNotified] = useState<readonly Party[]>(['person']);
  const [chosen, choose] = useState<string>();
  const language = chosen ?? (spoken.includes(written) ? written : soleLanguageOf(spoken));
  // No answer is preselected, because "not understood" cancels every earlier notification.
  const [answer, setAnswer] = useState<string | null>(null);
  const understood = answer === 'yes';
  const [copyHandedOver, setHandedOver] = useState(false);
  const [interpreter, setInterpreter] = useState('');
  const [when, setWhen] = useState(JUST_NOW);
  const awaited = stillToTell ?? notify.data?.stillToTell ?? [];
  if (notify.isSuccess) {
    const { body } = notify.variables;
    const isDone = body.understood && body.told.includes('person');
    if (isRefusal) return <Alert color={isDone ? 'green' : 'yellow'}>{t(isDone ? 'told.refusal' : 'told.refusal-open')}</Alert>;
    if (!body.understood) return <Alert color="yellow">{t('told.anew')}</Alert>;
    // The form stays open while other parties still have to be notified.
    const hasPeriodStarted = notify.data.lastDayToObject !== null;
    if (notify.data.stillToTell.length === 0)
      return <Alert color={hasPeriodStarted ? 'green' : 'yellow'}>{t(hasPeriodStarted ? 'told.done' : 'told.not-begun')}</Alert>;
  }
  return (
    <CheckedForm
      className="not-on-paper"
      aria-labelledby="told"
      error={notify.error}
      onSubmit={() => {
        notify.mutate(
          {
            params: { path: { caseRef }, version: revision },
            body: {
              told: [...notified],
              language,
              understood,
              copyHandedOver,
              ...(interpreter === '' ? {} : { interpreter }),
              // "Not understood" counts from now. If backdated, it could precede an "understood" and leave the objection period running.
              ...(understood ? dated(when) : {}),
              ...(decidedAt === undefined ? {} : { decidedAt }),
            },
          },
          // Reset the answer and time, so that they are not reused for the next party.
          {
            onSuccess: ({ lastDayToObject }) => {
              setAnswer(null);
              setWhen(JUST_NOW);
              if (lastDayToObject !== null) onStarted?.();
            },
          },
        );
      }}
    >
      <Stack maw={560}>
        <Title order={2} id="told">
          {t('told.title')}
        </Title>
        {isOnHold && <Text>{t('told.on-hold')}</Text>}
        {awaited.length > 0 && (
          <Text fw={600}>{t('told.awaited', { whom: awaited.map((party) => t(`told.${party}`)).join(comma()) })}</Text>
        )}
        <Checkbox.Group label={t('told.whom')} value={[...notified]} onChange={setNotified}>
          <Stack gap="xs" mt="xs">
            {PARTIES.map((party) => (
              <Checkbox
                key={party}
                value={party}
                label={t(`told.${party}`)}
                description={party === 'guardian' ? t('told.guardian-explained') : undefined}
              />
            ))}
          </Stack>
        </Checkbox.Group>
        <ExplainedIn value={language} choose={choose} required />
        <Radio.Group label={t('told.outcome')} withAsterisk value={answer} onChange={setAnswer}>
          <Group>
            {!isOnHold && <Radio required value="yes" label={t('told.understood')} />}
            <Radio required value="no" label={t('told.not-understood')} />
          </Group>
        </Radio.Group>
        {understood && (
          <DateTimeField
            label={t('told.when')}
            {...(!isRefusal && { description: t('told.when-explained') })}
            value={when.hour}
            onChange={(hour) => setWhen({ ...when, hour })}
          />
        )}
        {understood && when.hour !== '' && (
          <TextInput
            label={t('told.document')}
            description={t('told.document-explained')}
            maxLength={200}
            value={when.document}
            onChange={({ currentTarget }) => setWhen({ ...when, document: currentTarget.value })}
          />
        )}
        <Checkbox label={t('told.copy')} checked={copyHandedOver} onChange={({ currentTarget }) => setHandedOver(currentTarget.checked)} />
        <TextInput
          label={t('told.interpreter')}
          description={t('told.interpreter-explained')}
          maxLength={100}
          value={interpreter}
          onChange={({ currentTarget }) => setInterpreter(currentTarget.value)}
        />
        {notify.isSuccess && <Alert color="yellow">{t('told.not-begun')}</Alert>}
        <Button type="submit" w="fit-content" loading={notify.isPending}>
          {t('told.save')}
        </Button>
      </Stack>
    </CheckedForm>
  );
}

/** The decision last shown for each case. It outlives the screen, because a letter is printed and then explained elsewhere. */
const lastOpen = new Map<string, string>();

/**
 * Records that the person was notified, which starts the objection period. It warns first if a new decision arrived while the previous one
 * was being explained.
 */
export function NotificationForm(props: Props) {
  const { t } = useTranslation('printouts');
  const { caseRef, decision, isOnHold } = props;
  const current = isOnHold ? 'on hold' : decision;
  const [open, setOpen] = useState(lastOpen.get(caseRef) ?? current);
  useEffect(() => void lastOpen.set(caseRef, open), [caseRef, open]);
  if (isOnHold || open === current) return <Form {...props} />;
  return (
    <Alert color="yellow" className="not-on-paper">
      <Text mb="xs">{t('told.changed')}</Text>
      <Button onClick={() => setOpen(current)}>{t('told.go-on')}</Button>
    </Alert>
  );
}
