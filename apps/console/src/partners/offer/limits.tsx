import { Checkbox, Stack } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useFacts } from '../../shared/facts/facts.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { SideNote } from '../../shared/ui/notes.js';
import { CheckboxList } from './checkbox-list.js';
import { comma } from '../../shared/ui/format.js';

type Service = components['schemas']['ServiceViewDto'];
type Change = components['schemas']['ServiceChangeDto'];

const GENDERS = FACTS.gender.values;
const GROUPS = ['families', 'disability'] as const;
const NO_CHANGES: Change = {};
/** The shelter service, the only service for which mixed accommodation matters. */
const SHELTER: Service['code'] = 'SV-03';

/** Summarises whom a service accepts. Renders nothing if it is open to everybody. */
export function LimitsSummary({ service: { genders, mixed, excludes } }: { readonly service: Service }) {
  const { t } = useTranslation('offer');
  const { answerOf } = useFacts();
  const parts = [
    ...(genders.length === 0 ? [] : [t('only', { whom: genders.map((value) => answerOf(value)).join(comma()) })]),
    ...(mixed ? [t('mixed')] : []),
    ...GROUPS.filter((group) => excludes.includes(group)).map((group) => t(`not.${group}`)),
  ];
  return parts.length === 0 ? null : <SideNote>{parts.join(' · ')}</SideNote>;
}

interface Props {
  readonly partnerId: string;
  readonly service: Service;
  readonly what: string;
  readonly onDone: () => void;
}

/** Edits whom a service cannot take, so that no one is referred only to be turned away. */
export function Limits({ partnerId, service, what, onDone }: Props) {
  const { t } = useTranslation('offer');
  const { answerOf } = useFacts();
  const { serviceId, version, code } = service;
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`limits ${serviceId}`, NO_CHANGES);
  const change = api.useMutation('patch', '/api/partners/{id}/services/{serviceId}', sendsDraft);
  const { genders, excludes, mixed } = { ...service, ...draft };
  const close = (): void => {
    clearDraft();
    onDone();
  };
  const save = async (): Promise<void> => {
    const path = { id: partnerId, serviceId };
    await change.mutateAsync({ params: { path, version }, body: draft });
    close();
  };
  return (
    <CheckedForm aria-label={`${t('limits')}: ${what}`} error={change.error} onSubmit={() => void save().catch(() => undefined)}>
      <Stack maw={480} my="xs">
        <CheckboxList
          legend={t('genders')}
          explained={t('genders-explained')}
          all={GENDERS}
          nameOf={answerOf}
          chosen={GENDERS.filter((gender) => genders.includes(gender))}
          choose={(chosen) => saveDraft({ ...draft, genders: chosen })}
        />
        <CheckboxList
          legend={t('excludes')}
          explained={t('excludes-explained')}
          all={GROUPS}
          nameOf={(group) => t(`group.${group}`)}
          chosen={GROUPS.filter((group) => excludes.includes(group))}
          choose={(chosen) => saveDraft({ ...draft, excludes: chosen })}
        />
        {code === SHELTER && (
          <Checkbox
            label={t('mixed')}
            description={t('mixed-explained')}
            checked={mixed}
            onChange={({ currentTarget: { checked } }) => saveDraft({ ...draft, mixed: checked })}
          />
        )}
        <FormButtons submit={t('save')} cancel={t('cancel')} isPending={change.isPending} onCancel={close} />
      </Stack>
    </CheckedForm>
  );
}
