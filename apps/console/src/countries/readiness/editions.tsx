import { Accordion, Alert, Anchor, Button, Group, Paper, Stack, Text, TextInput, Title } from '@mantine/core';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { comma, isolated, useFormat } from '../../shared/ui/format.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { useIndicatorName } from '../world/indicator-name.js';
import { StatusBadge, useExpiry } from './status.js';

type Edition = components['schemas']['AnnualEditionView'];

const keyOf = ({ publisher, edition, referenceEnd }: Edition): string => `${publisher} ${edition} ${referenceEnd}`;

interface FormProps {
  readonly of: Edition;
  readonly staleOn: string;
  readonly onClose: () => void;
}

function ConfirmationForm({ of, staleOn, onClose }: FormProps) {
  const { t } = useTranslation(['readiness', 'analyst']);
  const format = useFormat();
  const [source, saveDraft, clearDraft] = useDraft(`confirm edition ${keyOf(of)}`, '');
  const confirm = api.useMutation('post', '/api/readiness/edition-confirmations');
  const close = (): void => {
    clearDraft();
    onClose();
  };
  const { publisher, edition, referenceEnd } = of;
  return (
    <CheckedForm
      error={confirm.error}
      onSubmit={() => {
        // The error summary shows the failure.
        confirm.mutateAsync({ body: { publisher, edition, referenceEnd, source: source.trim() } }).then(close, () => undefined);
      }}
    >
      <Stack gap="sm" maw={560} mt="xs">
        <TextInput
          label={t('edition.source')}
          description={t('edition.effect', { when: format.day(staleOn) })}
          required
          minLength={3}
          maxLength={300}
          dir="auto"
          autoFocus
          value={source}
          error={fieldError(confirm.error, '#/source')}
          onChange={({ currentTarget }) => saveDraft(currentTarget.value)}
        />
        <Group>
          <Button type="submit" loading={confirm.isPending}>
            {t('edition.confirm')}
          </Button>
          <Button variant="default" onClick={close}>
            {t('analyst:cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** Offers the actions for an edition that has expired or soon will. */
function Actions({ of, onClose }: Omit<FormProps, 'staleOn'>) {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  const { publisher, edition, next, pending, laterEditions } = of;
  const close = (): void => {
    setOpen(false);
    onClose();
  };
  return (
    <>
      {laterEditions.length > 0 && (
        <Alert color="yellow" role="note" title={t('edition.later', { edition: laterEditions.map(isolated).join(comma()) })}>
          {t('edition.later-explained')}
        </Alert>
      )}
      {next === null && <Text size="sm">{t('edition.limit')}</Text>}
      {pending !== null && (
        <Text size="sm" fw={600} role="status">
          {t(pending.isOwn ? 'edition.own' : 'edition.other', { when: format.time(pending.lapsesAt) })} {t('source')}:{' '}
          <bdi>{pending.source}</bdi>
        </Text>
      )}
      {isOpen && next !== null ? (
        <ConfirmationForm of={of} staleOn={next.staleOn} onClose={close} />
      ) : (
        <Group gap="sm" mt={4}>
          {next !== null && pending?.isOwn !== true && (
            <Button variant="default" aria-label={`${t('edition.confirm')}: ${publisher}, ${edition}`} onClick={() => setOpen(true)}>
              {t('edition.confirm')}
            </Button>
          )}
          <Anchor component={Link} href="/imports" size="sm">
            {t('edition.import')}
          </Anchor>
        </Group>
      )}
    </>
  );
}

function EditionCard({ of }: { readonly of: Edition }) {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  const nameOf = useIndicatorName();
  const expiryOf = useExpiry();
  // The heading receives the focus when the form closes, because the button that opened the form is gone by then.
  const heading = useRef<HTMLParagraphElement>(null);
  const { publisher, edition, status, indicators, countries, extension } = of;
  return (
    <Paper withBorder p="sm" component="li">
      <Stack gap={4}>
        <Group gap="xs">
          <Text fw={600} ref={heading} tabIndex={-1}>
            <bdi>
              {publisher}, {edition}
            </bdi>
          </Text>
          <StatusBadge status={status} />
        </Group>
        <Text size="sm" c="dimmed">
          {[expiryOf(of), t('edition.countries', { count: countries }), ...indicators.map((code) => nameOf(code))].join(' · ')}
        </Text>
        {extension !== null && (
          <Text size="sm">
            {t('edition.extended', { span: format.span(extension.months, 'month'), when: format.day(extension.confirmedOn) })}
          </Text>
        )}
        {status !== 'current' && <Actions of={of} onClose={() => heading.current?.focus()} />}
      </Stack>
    </Paper>
  );
}

function Cards({ editions }: { readonly editions: readonly Edition[] }) {
  if (editions.length === 0) return null;
  return (
    <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
      {editions.map((edition) => (
        <EditionCard key={keyOf(edition)} of={edition} />
      ))}
    </Stack>
  );
}

/** Lists the annual editions that are expiring, expired or extended. The others are collapsed. */
export function Editions({ editions }: { readonly editions: readonly Edition[] }) {
  const { t } = useTranslation('readiness');
  const isQuiet = ({ status, extension }: Edition): boolean => status === 'current' && extension === null;
  const quiet = editions.filter(isQuiet);
  return (
    <Stack component="section" aria-labelledby="editions" gap="xs">
      <Title order={2} id="editions">
        {t('editions')}
      </Title>
      <Text size="sm">{t('editions.explained')}</Text>
      <Cards editions={editions.filter((edition) => !isQuiet(edition))} />
      {quiet.length > 0 && (
        <Accordion variant="contained" order={3}>
          <Accordion.Item value="current">
            <Accordion.Control>{t('editions.current', { count: quiet.length })}</Accordion.Control>
            <Accordion.Panel>
              <Cards editions={quiet} />
            </Accordion.Panel>
          </Accordion.Item>
        </Accordion>
      )}
    </Stack>
  );
}
