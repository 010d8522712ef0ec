import { Box, Button, Group } from '@mantine/core';
import { use, useState } from 'react';
import type { ReactNode } from 'react';
import type { paths } from '../../shared/api/schema.js';
import { ApiForm } from '../../shared/form/api-form.js';
import type { FormOptions } from '../../shared/form/api-form.js';
import type { Field } from '../../shared/form/fields.js';
import { ShownRevision } from './revision.js';

type ReferralPrefix = '/api/referrals/{referralId}/';
type BodyAt<Path extends keyof paths> = paths[Path] extends { post: { requestBody: { content: { 'application/json': infer Body } } } }
  ? Body
  : never;
/** The write routes of a referral, by the end of their path. */
type Route = {
  [Path in keyof paths]: Path extends `${ReferralPrefix}${infer End}` ? ([BodyAt<Path>] extends [never] ? never : End) : never;
}[keyof paths];
type Property<End extends Route> = `${ReferralPrefix}${End}` extends infer Path extends keyof paths ? keyof BodyAt<Path> & string : never;

interface ActionOn<End extends Route> extends Pick<FormOptions, 'hint' | 'initial' | 'sendsChanges' | 'needsProof'> {
  readonly route: End;
  /** The action's button label and form heading. */
  readonly title: string;
  readonly fields: readonly Field<Property<End> | `${Property<End>}.${string}`>[];
  /** Additional path parameters. */
  readonly params?: Readonly<Record<string, string>>;
  /** Properties of the body that the user does not enter. */
  readonly fixed?: Readonly<Partial<Record<Property<End>, unknown>>>;
  /** Makes final changes to the body. `changed` names the properties that the user edited. */
  readonly complete?: (body: Record<string, unknown>, changed: readonly string[]) => object;
  readonly isPrimary?: boolean;
  readonly onDone?: (answer: unknown) => void;
}

/** One thing that a user can record on a referral. The compiler checks its field names against the API. */
export type Action = { [End in Route]: ActionOn<End> }[Route];

const keyOf = ({ route, title, params, fixed }: Action): string => JSON.stringify([route, title, params, fixed]);

function ActionForm({ referralId, action, close }: { readonly referralId: string; readonly action: Action; readonly close: () => void }) {
  const { route, title, fields, hint, params, fixed, initial, sendsChanges, needsProof, complete = (body: object) => body } = action;
  const revision = use(ShownRevision);
  return (
    <Box mt="sm">
      <ApiForm
        {...{ title, fields, hint, initial, revision, sendsChanges, needsProof }}
        method="post"
        // `Action` has already type-checked the route, so the cast to one route is safe.
        path={`/api/referrals/{referralId}/${route}` as '/api/referrals/{referralId}/closing'}
        params={{ referralId, ...params }}
        name={keyOf(action)}
        toBody={(entered, _, changed) => complete({ ...entered, ...fixed }, changed)}
        onCancel={close}
        onDone={(answer) => {
          close();
          action.onDone?.(answer);
        }}
      />
    </Box>
  );
}

interface Props {
  readonly referralId: string;
  /** `false` marks an action that does not apply. */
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
