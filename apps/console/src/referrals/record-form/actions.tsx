import { Button, Group, Stack, Text, Title } from '@mantine/core';
import { useId, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { paths } from '../../shared/api/schema.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { FieldInputs } from './field-inputs.js';
import { bodyOf, initialOf } from './fields.js';
import type { Field, Typed } from './fields.js';

type Below = '/api/referrals/{referralId}/';
type BodyAt<Path extends keyof paths> = paths[Path] extends { post: { requestBody: { content: { 'application/json': infer Body } } } }
  ? Body
  : never;
/** The writes on a referral, by the end of their address. */
type Route = {
  [Path in keyof paths]: Path extends `${Below}${infer End}` ? ([BodyAt<Path>] extends [never] ? never : End) : never;
}[keyof paths];
type Property<End extends Route> = `${Below}${End}` extends infer Path extends keyof paths ? keyof BodyAt<Path> & string : never;

interface ActionOn<End extends Route> {
  readonly route: End;
  /** The label of its button, and the heading of its form. */
  readonly title: string;
  readonly fields: readonly Field<Property<End> | `${Property<End>}.${string}`>[];
  readonly hint?: string;
  /** Further parameters of the address. */
  readonly params?: Readonly<Record<string, string>>;
  /** Properties of the body that the user does not enter. */
  readonly fixed?: Readonly<Partial<Record<Property<End>, unknown>>>;
  readonly initial?: Typed;
  /** Last changes to the body. */
  readonly complete?: (body: Record<string, unknown>) => object;
  /** The user must have signed in recently. */
  readonly needsProof?: boolean;
  readonly isPrimary?: boolean;
  readonly onDone?: (answer: unknown) => void;
}

/** One thing that a user can record on a referral. The compiler checks its field names against the API. */
export type Action = { [End in Route]: ActionOn<End> }[Route];

const keyOf = ({ route, title, params, fixed }: Action): string => JSON.stringify([route, title, params, fixed]);

function ActionForm({ referralId, action, close }: { readonly referralId: string; readonly action: Action; readonly close: () => void }) {
  const { t } = useTranslation('record-form');
  const heading = useId();
  const { route, title, fields, hint, params, fixed, initial, complete = (body: object) => body } = action;
  const [typed, keep, forget] = useKept<Typed>(`referral ${referralId} ${keyOf(action)}`, { ...initialOf(fields), ...initial });
  // All routes are called alike, so one stands for them here.
  const record = api.useMutation('post', `/api/referrals/{referralId}/${route}` as '/api/referrals/{referralId}/closing');
  const end = (): void => {
    forget();
    close();
  };
  const send = async (): Promise<void> => {
    const body = complete({ ...bodyOf(fields, typed), ...fixed }) as never;
    const answer = await record.mutateAsync({ params: { path: { referralId, ...params } }, body });
    end();
    action.onDone?.(answer);
  };
  return (
    <form
      aria-labelledby={heading}
      onSubmit={(event) => {
        event.preventDefault();
        send().catch(() => undefined); // shown below
      }}
    >
      <Stack maw={640} mt="sm">
        <Title order={3} size="h5" id={heading}>
          {title}
        </Title>
        {hint !== undefined && <Text size="sm">{hint}</Text>}
        {action.needsProof === true && <ProveIdentity />}
        <FieldInputs fields={fields} typed={typed} onChange={keep} error={record.error} />
        {record.error !== null && <ProblemNotice error={record.error} isWrite />}
        <Group>
          <Button type="submit" loading={record.isPending}>
            {t('save')}
          </Button>
          <Button variant="default" onClick={end}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

interface Props {
  readonly referralId: string;
  /** `false` stands for an action that does not apply. */
  readonly actions: readonly (Action | false)[];
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** A row of buttons, each of which opens its form below. */
export function Actions({ referralId, actions, children }: Props) {
  const [openKey, open] = useState<string>();
  const offered = actions.filter((action) => action !== false);
  const opened = offered.find((action) => keyOf(action) === openKey);
  if (offered.length === 0 && !children) return null;
  return (
    <div className="record-actions">
      <Group gap="xs" mt="xs">
        {children}
        {offered.map((action) => (
          <Button
            key={keyOf(action)}
            size="xs"
            variant={action === opened ? 'light' : action.isPrimary === true ? 'filled' : 'default'}
            aria-expanded={action === opened}
            onClick={() => open(action === opened ? undefined : keyOf(action))}
          >
            {action.title}
          </Button>
        ))}
      </Group>
      {opened !== undefined && <ActionForm key={openKey} referralId={referralId} action={opened} close={() => open(undefined)} />}
    </div>
  );
}
