import { Alert, Button, Checkbox, Group, Radio, Stack, Text, TextInput, Title } from '@mantine/core';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { ExplainedIn, onlyOne } from '../../shared/ui/explained-in.js';
import { comma } from '../../shared/ui/format.js';
import { HourField, instantOfOwn } from '../../shared/ui/hour-field.js';

const PARTIES = ['person', 'representative', 'guardian'] as const;
type Party = (typeof PARTIES)[number];

interface Props {
  readonly caseRef: string;
  readonly revision: number;
  /** Language of the letter. */
  readonly written: string;
  /** Languages of the person. */
  readonly spoken: readonly string[];
  /** A yes would count for nothing, but a no still undoes what was told before. */
  readonly isOnHold: boolean;
  /** As the letter says. Whoever reads none learns it from the answer to what they record. */
  readonly stillToTell?: readonly Party[] | undefined;
  /** Tells this decision from the next on the same case. */
  readonly decision: string;
  /** As the letter says, for whoever reads one. */
  readonly decidedAt?: string;
  /** The objection period has started. */
  readonly onStarted?: (() => void) | undefined;
}

const JUST_NOW = { hour: '', document: '' };

const dated = ({ hour, document }: typeof JUST_NOW) =>
  hour === '' ? {} : { happenedAt: instantOfOwn(hour), ...(document.trim() === '' ? {} : { document: document.trim() }) };

function Form({ caseRef, revision, written, spoken, isOnHold, stillToTell, decidedAt, onStarted }: Props) {
  const { t } = useTranslation('papers');
  const notify = api.useMutation('post', '/api/returns/{caseRef}/notified', { meta: { takesAnyRevision: true } });
  const [told, setTold] = useState<readonly Party[]>(['person']);
  const [chosen, choose] = useState<string>();
  const language = chosen ?? (spoken.includes(written) ? written : onlyOne(spoken));
  // Neither is the usual answer: a no undoes every earlier telling.
  const [said, say] = useState<string | null>(null);
  const understood = said === 'yes';
  const [copyHandedOver, setHandedOver] = useState(false);
  const [interpreter, setInterpreter] = useState('');
  const [when, setWhen] = useState(JUST_NOW);
  const awaited = stillToTell ?? notify.data?.stillToTell ?? [];
  if (notify.isSuccess) {
    if (!notify.variables.body.understood) return <Alert color="yellow">{t('told.anew')}</Alert>;
    // While somebody has still to be told, the form stays for them.
    const runs = notify.data.lastDayToObject !== null;
    if (notify.data.stillToTell.length === 0)
      return <Alert color={runs ? 'green' : 'yellow'}>{t(runs ? 'told.done' : 'told.not-begun')}</Alert>;
  }
  return (
    <CheckedForm
      className="not-on-paper"
      aria-labelledby="told"
      error={notify.error}
      onSubmit={() => {
        notify.mutate(
          {
            params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
            body: {
              told: [...told],
              language,
              understood,
              copyHandedOver,
              ...(interpreter === '' ? {} : { interpreter }),
              // A no counts from now: dated back it could fall behind a yes, and leave the time running.
              ...(understood ? dated(when) : {}),
              ...(decidedAt === undefined ? {} : { decidedAt }),
            },
          },
          // That one understood, and when, says nothing of the next.
          {
            onSuccess: ({ lastDayToObject }) => {
              say(null);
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
        <Checkbox.Group label={t('told.whom')} value={[...told]} onChange={setTold}>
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
        <Radio.Group label={t('told.outcome')} withAsterisk value={said} onChange={say}>
          <Group>
            {!isOnHold && <Radio required value="yes" label={t('told.understood')} />}
            <Radio required value="no" label={t('told.not-understood')} />
          </Group>
        </Radio.Group>
        {understood && (
          <HourField
            label={t('told.when')}
            description={t('told.when-explained')}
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

/** By case, the decision that was open here. It outlives the screen: a letter is printed, and explained elsewhere. */
const lastOpen = new Map<string, string>();

/** That the person was told: from then on the time to object runs. Not of a decision that came while another was explained. */
export function NotificationForm(props: Props) {
  const { t } = useTranslation('papers');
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
