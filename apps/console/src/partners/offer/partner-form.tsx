import { Button, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

export type Partner = components['schemas']['PartnerViewDto'];
type Change = Omit<components['schemas']['PartnerChangeDto'], 'places' | 'proposed'>;

interface Props {
  readonly partner: Partner;
  readonly label: string;
  /** Under which what is typed is found again. */
  readonly name: string;
  /** Fields of the partner as it would be, and how to say something else of it. */
  readonly children: (said: Change, say: (change: Change) => void, error: unknown) => ReactNode;
}

const NOTHING: Change = {};

/** One part of what the operator knows of a partner: only what was said anew is sent. */
export function PartnerForm({ partner, label, name, children }: Props) {
  const { t } = useTranslation('offer');
  const { partnerId, version } = partner;
  const [typed, keep, forget] = useKept(`${name} ${partnerId}`, NOTHING);
  const change = api.useMutation('patch', '/api/partners/{id}');
  const save = async (): Promise<void> => {
    await change.mutateAsync({ params: { path: { id: partnerId }, header: { 'If-Match': `"${version}"` } }, body: typed });
    forget();
  };
  return (
    <form
      aria-label={label}
      onSubmit={(event) => {
        event.preventDefault();
        save().catch(() => undefined); // shown below
      }}
    >
      <Stack maw={480}>
        {children({ ...partner, ...typed }, (said) => keep({ ...typed, ...said }), change.error)}
        {change.error !== null && <ProblemNotice error={change.error} isWrite />}
        <Button type="submit" variant="default" w="fit-content" loading={change.isPending}>
          {t('save')}
        </Button>
        {change.isSuccess && (
          <Text size="sm" role="status">
            {t(change.data.proposed === null ? 'saved' : 'saved-waits')}
          </Text>
        )}
      </Stack>
    </form>
  );
}
