import { Alert, Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useMe } from '../../shared/app/person.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Confirmation, SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Page } from '../../shared/ui/page.js';
import { InlineUserText, UserText } from '../../shared/ui/user-text.js';
import { OrderForm } from './order-form.js';
import type { SuspensionResult } from './order-form.js';

type Suspension = components['schemas']['SuspensionView'];

function SuspensionCard({ suspension }: { readonly suspension: Suspension }) {
  const { t } = useTranslation('suspensions');
  const format = useFormat();
  const organisationName = useOrganisationName();
  const [isEnding, setEnding] = useState(false);
  const { suspensionId, organisation, country, source, document, reasons, orderedAt, endedAt, endReasons } = suspension;
  const isFromRestore = suspension.orderedOrganisation === 'system';
  const name = [
    organisation === null ? t('all-authorities') : organisationName(organisation),
    country === null ? t('everywhere') : format.country(country),
  ].join(' · ');
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start">
        <Stack gap={2} flex="1 1 16rem">
          <Text fw={600}>{name}</Text>
          <SideNote>
            {[isFromRestore ? null : t(`source.${source}`), document, format.time(orderedAt)].filter((part) => part !== null).join(' · ')}
          </SideNote>
          <UserText size="sm" text={isFromRestore ? t('restored') : reasons} />
          {endedAt !== null && (
            <Text size="sm">
              {t('ended', { when: format.time(endedAt) })} <InlineUserText text={endReasons} />
            </Text>
          )}
        </Stack>
        {suspension.mayEnd && !isEnding && (
          <Button variant="default" aria-label={`${t('end')}: ${name}`} onClick={() => setEnding(true)}>
            {t('end')}
          </Button>
        )}
      </Group>
      {isEnding && endedAt === null && (
        <ApiForm
          path="/api/suspensions/{suspensionId}/end"
          params={{ suspensionId }}
          fields={[
            { name: 'document', kind: 'line', label: t('end.document'), isOptional: true, isAsked: () => source === 'court' },
            ...reasonsField('reasons', t('end.why')),
          ]}
          submit={t('end')}
        />
      )}
    </Paper>
  );
}

/** Lists the moratoria, and lets authorised users order and end them. */
export function Screen() {
  const { t } = useTranslation('suspensions');
  const format = useFormat();
  const mayOrder = useMe().may('suspension.order');
  const [isOrdering, setOrdering] = useState(false);
  const [result, setOrdered] = useState<SuspensionResult>();
  const found = api.useInfiniteQuery('get', '/api/suspensions', { params: { query: {} } }, BY_CURSOR);
  const isLifted = found.data?.pages.some(({ items }) =>
    items.some((each) => each.suspensionId === result?.suspensionId && each.endedAt !== null),
  );
  const ordered = isLifted === true ? undefined : result;
  return (
    <Page title={t('menu')} actions={mayOrder && !isOrdering && <Button onClick={() => setOrdering(true)}>{t('order')}</Button>}>
      <Text>{t('explained')}</Text>
      {ordered !== undefined && ordered.onTheWay > 0 && (
        <Alert color="red">{t('on-the-way', { count: format.number(ordered.onTheWay) })}</Alert>
      )}
      {ordered !== undefined && <Confirmation>{t('ordered', { count: format.number(ordered.held) })}</Confirmation>}
      {isOrdering && (
        <OrderForm
          onDone={(answer) => {
            setOrdered(answer);
            setOrdering(false);
          }}
          onCancel={() => setOrdering(false)}
        />
      )}
      <Loaded query={found}>
        {({ pages }) => (
          <LongList
            label={t('menu')}
            items={pages.flatMap((page) => page.items)}
            keyOf={({ suspensionId }) => suspensionId}
            rowHeight={120}
            more={found}
            empty={t('none')}
          >
            {(suspension) => <SuspensionCard suspension={suspension} />}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
