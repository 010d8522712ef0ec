import { Accordion, Anchor, Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { comma, isolated, useFormat } from '../../shared/ui/format.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { Caution, SideNote } from '../../shared/ui/notes.js';
import { useIndicatorName } from '../world/indicator-name.js';
import { StatusBadge, useExpiry } from './status.js';

type Edition = components['schemas']['AnnualEditionView'];

const keyOf = ({ publisher, edition, referenceEnd }: Edition): string => `${publisher} ${edition} ${referenceEnd}`;

/** Offers the actions for an edition that has expired or soon will. */
function Actions({ of, onClose }: { readonly of: Edition; readonly onClose: () => void }) {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  const { publisher, edition, referenceEnd, next, pending, laterEditions } = of;
  const close = (): void => {
    setOpen(false);
    onClose();
  };
  return (
    <>
      {laterEditions.length > 0 && (
        <Caution title={t('edition.later', { edition: laterEditions.map(isolated).join(comma()) })}>{t('edition.later-explained')}</Caution>
      )}
      {next === null && <Text size="sm">{t('edition.limit')}</Text>}
      {pending !== null && (
        <Text size="sm" fw={600} role="status">
          {t(pending.isOwn ? 'edition.own' : 'edition.other', { when: format.time(pending.lapsesAt) })} {t('source')}:{' '}
          <bdi>{pending.source}</bdi>
        </Text>
      )}
      {isOpen && next !== null ? (
        <ApiForm
          path="/api/readiness/edition-confirmations"
          name={keyOf(of)}
          fields={[
            {
              name: 'source',
              kind: 'line',
              label: t('edition.source'),
              hint: t('edition.effect', { when: format.day(next.staleOn) }),
              autoFocus: true,
            },
          ]}
          fixed={{ publisher, edition, referenceEnd }}
          submit={t('edition.confirm')}
          onDone={close}
          onCancel={close}
        />
      ) : (
        <Group gap="sm" mt={4}>
          {next !== null && pending?.isOwn !== true && (
            <Button variant="default" aria-label={`${t('edition.confirm')}: ${publisher}, ${edition}`} onClick={() => setOpen(true)}>
              {t('edition.confirm')}
            </Button>
          )}
          <Anchor component={Link} href="/indicator-imports" size="sm">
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
        <SideNote>
          {[expiryOf(of), t('edition.countries', { count: countries }), ...indicators.map((code) => nameOf(code))].join(' · ')}
        </SideNote>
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
