import { Button, Stack, Text, Title } from '@mantine/core';
import { useCallback, useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { TravellerLabel } from '../travellers/traveller-label.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { isAgreed } from './consents.js';
import { KnownPerson } from './known-person.js';
import type { Known } from './known-person.js';

interface Props {
  readonly caseRef: string;
  /** Unknown to partners: they read no case. */
  readonly planned?: PlannedReturn;
  /** There for as long as an emergency shows them. */
  readonly besideNames?: (personRefs: readonly string[]) => ReactNode;
}

interface NamedProps extends Pick<Props, 'planned'> {
  readonly persons: readonly { readonly personRef: string; readonly identity: Known | null }[];
}

function Named({ persons, planned }: NamedProps) {
  return persons.map(({ personRef, identity }) => (
    <div key={personRef}>
      {planned !== undefined && <TravellerLabel planned={planned} personRef={personRef} />}
      <KnownPerson known={identity} />
    </div>
  ));
}

/** Not a moment longer in the page than it is shown. */
const NOT_KEPT = { gcTime: 0 };

function Consented({ caseRef, ...props }: Props) {
  const found = api.useQuery('get', '/api/returns/{caseRef}/consented-identity', { params: { path: { caseRef } } }, NOT_KEPT);
  return <Loaded query={found}>{(persons) => <Named persons={persons} {...props} />}</Loaded>;
}

const EMERGENCY_MINUTES = 60;

function Opened({ caseRef, until, onOver, besideNames, ...props }: Props & { readonly until: string; readonly onOver: () => void }) {
  const { t } = useTranslation('oversight');
  const format = useFormat();
  const found = api.useQuery('get', '/api/returns/{caseRef}/emergency-access', { params: { path: { caseRef } } }, NOT_KEPT);
  // Counted here: the clock of a device may be hours off.
  useEffect(() => {
    const end = setTimeout(onOver, EMERGENCY_MINUTES * 60_000);
    return () => clearTimeout(end);
  }, [onOver]);
  return (
    <>
      <Text size="sm">{t('emergency.until', { when: format.time(until) })}</Text>
      <Loaded query={found}>{(persons) => <Named persons={persons} {...props} />}</Loaded>
      {found.data !== undefined && besideNames?.(found.data.flatMap(({ personRef, identity }) => (identity === null ? [] : [personRef])))}
    </>
  );
}

/** For those who do not know who somebody is, when a life may depend on it: for an hour, and everybody who answers for it is told. */
export function Emergency(props: Props) {
  const { caseRef } = props;
  const { t } = useTranslation('oversight');
  const [isOpen, setOpen] = useState(false);
  const access = api.useMutation('post', '/api/returns/{caseRef}/emergency-access');
  const { reset } = access;
  const close = useCallback((): void => {
    reset();
    setOpen(false);
  }, [reset]);
  if (access.data !== undefined) return <Opened {...props} until={access.data.expiresAt} onOver={close} />;
  if (!isOpen)
    return (
      <Button w="fit-content" variant="outline" color="red" onClick={() => setOpen(true)}>
        {t('emergency')}
      </Button>
    );
  return (
    <Stack>
      <ProveIdentity />
      <TextForm
        name={`emergency ${caseRef}`}
        label={t('emergency.why')}
        description={t('emergency.explained')}
        action={t('emergency')}
        send={(reasons) => access.mutateAsync({ params: { path: { caseRef } }, body: { reasons, minutes: EMERGENCY_MINUTES } })}
      />
    </Stack>
  );
}

/** A case without a name has one: with the person's word for monitors (CN-06), and in an emergency. */
export function IdentityAccess({ planned }: { readonly planned: PlannedReturn }) {
  const of = { caseRef: planned.caseRef, planned };
  const { t } = useTranslation('oversight');
  const mayAsk = useMe().roles.includes('monitor') && isAgreed(planned, 'CN-06');
  const [isAsked, setAsked] = useState(false);
  return (
    <section aria-labelledby="behind-the-name">
      <Title order={2} id="behind-the-name" mb="xs">
        {t('unnamed')}
      </Title>
      <Stack>
        <Text>{t('unnamed.explained')}</Text>
        {mayAsk && !isAsked && (
          <Button w="fit-content" variant="default" onClick={() => setAsked(true)}>
            {t('file.open')}
          </Button>
        )}
        {isAsked && <Consented {...of} />}
        <Emergency {...of} />
      </Stack>
    </section>
  );
}
