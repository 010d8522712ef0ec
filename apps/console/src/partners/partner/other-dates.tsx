import { Button, Group, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useOnBehalf } from './on-behalf.js';
import type { SupportRequest } from './support-request.js';

interface Props {
  readonly request: SupportRequest;
  readonly onDone: () => void;
  readonly onError: () => void;
}

/** Proposes earlier or later dates. The proposal becomes a confirmation as soon as the authority moves the return to those dates. */
export function OtherDates({ request, onDone, onError }: Props) {
  const { t } = useTranslation('partner');
  const onBehalf = useOnBehalf(request.partnerId);
  const [coversFrom, setFrom] = useState('');
  const [coversTo, setTo] = useState('');
  const propose = api.useMutation('post', '/api/support-requests/{id}/counter-offers', { onSuccess: onDone, onError });
  return (
    <CheckedForm
      aria-label={t('dates')}
      error={propose.error}
      onSubmit={() => {
        const body = { coversFrom, coversTo, persons: 1 + (request.dependants ?? 0), ...onBehalf };
        propose.mutate({ params: { path: { id: request.supportRequestId } }, body });
      }}
    >
      <Group align="flex-end">
        <TextInput
          type="date"
          required
          label={t('dates.from')}
          value={coversFrom}
          error={fieldError(propose.error, '#/coversFrom')}
          onChange={({ currentTarget }) => setFrom(currentTarget.value)}
        />
        <TextInput
          type="date"
          required
          label={t('dates.to')}
          value={coversTo}
          error={fieldError(propose.error, '#/coversTo')}
          onChange={({ currentTarget }) => setTo(currentTarget.value)}
        />
        <Button type="submit" variant="default" loading={propose.isPending}>
          {t('dates')}
        </Button>
      </Group>
    </CheckedForm>
  );
}
