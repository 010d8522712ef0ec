import { Text } from '@mantine/core';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { useFormat } from '../../shared/ui/format.js';
import { useOrganisations } from '../../shared/ui/organisations.js';
import { deadlineOf, messageTypesOf, particularsOf, tasksOf } from './alert-text.js';
import type { Particular } from './alert-text.js';

/** The names of messages are fetched only for an alert that needs one. */
function LostMessage({ reason }: { readonly reason: string }) {
  const { t, i18n } = useTranslation(['alerts', 'messages']);
  const type = messageTypesOf(reason).find((each) => i18n.exists(each, { ns: 'messages' }));
  return t('about.message', { what: type === undefined ? reason : t(`messages:${type as 'return.submitted'}`) });
}

/** Likewise the names of papers. */
function Finding({ kind }: { readonly kind: string }) {
  const { t } = useTranslation(['alerts', 'facts']);
  return t('about.finding', { what: t(`facts:${kind as 'EV-01'}`, { defaultValue: kind }) });
}

function InWords({ about, what }: Particular) {
  const { t } = useTranslation(['alerts', 'terms']);
  const called = useOrganisations();
  if (about === 'message') return <LostMessage reason={what} />;
  if (about === 'finding') return <Finding kind={what} />;
  const term = (about === 'consent' ? what : `${about}.${what}`) as 'CN-01';
  return t(`about.${about}`, {
    what: about === 'organisation' || about === 'whose' ? called(what) : t(`terms:${term}`, { defaultValue: what }),
  });
}

/** What an alert says beyond its title: what exactly happened, what the reader has to do, and by when. */
export function AlertDetails({ alert }: { readonly alert: components['schemas']['AlertView'] }) {
  const { t } = useTranslation('alerts');
  const format = useFormat();
  const tasks = tasksOf(alert, useMe().roles);
  const deadline = deadlineOf(alert);
  return (
    <>
      {particularsOf(alert).map((particular) => (
        <Text key={`${particular.about} ${particular.what}`} size="sm">
          <Suspense>
            <InWords {...particular} />
          </Suspense>
        </Text>
      ))}
      {tasks.length > 0 && (
        <Text size="sm" fw={600}>
          {tasks.map((task) => t(`do.${task}`)).join(' ')}
        </Text>
      )}
      {deadline !== undefined && <Text size="sm">{t(deadline.words, { when: format.time(deadline.at) })}</Text>}
    </>
  );
}
