import { Button, Checkbox, Group, Stack, Text } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { CheckboxList } from './checkbox-list.js';
import { comma } from '../../shared/ui/format.js';

type Service = components['schemas']['ServiceViewDto'];
type Change = components['schemas']['ServiceChangeDto'];

const GENDERS = FACTS.gender.values;
const GROUPS = ['families', 'disability'] as const;
const NOTHING: Change = {};
/** Only where people sleep it matters with whom. */
const SHELTER: Service['code'] = 'SV-03';

/** For whom a service is meant, in one line; nothing where it is open to everybody. */
export function LimitsSaid({ service: { genders, mixed, excludes } }: { readonly service: Service }) {
  const { t } = useTranslation('offer');
  const { answerOf } = useFacts();
  const said = [
    ...(genders.length === 0 ? [] : [t('only', { whom: genders.map(answerOf).join(comma()) })]),
    ...(mixed ? [t('mixed')] : []),
    ...GROUPS.filter((group) => excludes.includes(group)).map((group) => t(`not.${group}`)),
  ];
  return said.length === 0 ? null : (
    <Text size="sm" c="dimmed">
      {said.join(' · ')}
    </Text>
  );
}

interface Props {
  readonly partnerId: string;
  readonly service: Service;
  readonly what: string;
  readonly onDone: () => void;
}

/** Whom a service cannot take: nobody is sent who would be turned away at the door. */
export function Limits({ partnerId, service, what, onDone }: Props) {
  const { t } = useTranslation('offer');
  const { answerOf } = useFacts();
  const { serviceId, version, code } = service;
  const [typed, keep, forget] = useKept(`limits ${serviceId}`, NOTHING);
  const change = api.useMutation('patch', '/api/partners/{id}/services/{serviceId}');
  const { genders, excludes, mixed } = { ...service, ...typed };
  const close = (): void => {
    forget();
    onDone();
  };
  const save = async (): Promise<void> => {
    const path = { id: partnerId, serviceId };
    await change.mutateAsync({ params: { path, header: { 'If-Match': `"${version}"` } }, body: typed });
    close();
  };
  return (
    <form
      aria-label={`${t('limits')}: ${what}`}
      onSubmit={(event) => {
        event.preventDefault();
        save().catch(() => undefined); // shown below
      }}
    >
      <Stack maw={480} my="xs">
        <CheckboxList
          legend={t('genders')}
          explained={t('genders-explained')}
          all={GENDERS}
          nameOf={answerOf}
          chosen={GENDERS.filter((gender) => genders.includes(gender))}
          choose={(chosen) => keep({ ...typed, genders: chosen })}
        />
        <CheckboxList
          legend={t('excludes')}
          explained={t('excludes-explained')}
          all={GROUPS}
          nameOf={(group) => t(`group.${group}`)}
          chosen={GROUPS.filter((group) => excludes.includes(group))}
          choose={(chosen) => keep({ ...typed, excludes: chosen })}
        />
        {code === SHELTER && (
          <Checkbox
            label={t('mixed')}
            description={t('mixed-explained')}
            checked={mixed}
            onChange={({ currentTarget: { checked } }) => keep({ ...typed, mixed: checked })}
          />
        )}
        {change.error !== null && <ProblemNotice error={change.error} isWrite />}
        <Group>
          <Button type="submit" loading={change.isPending}>
            {t('save')}
          </Button>
          <Button variant="default" onClick={close}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
