import { Box, Button, Group } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useMe } from '../app/person.js';
import { useDraft } from '../ui/form-state.js';
import { Confirmation } from '../ui/notes.js';
import type { Action, FormProps, Method, Offer, PathWith } from './action.js';
import { DescribedForm } from './api-form.js';

/** Returns a filter for the actions that the user has the right to take. */
export function useIsOffered(): (action: Pick<Offer, 'right'>) => boolean {
  const { may } = useMe();
  return ({ right }) => right === undefined || may(right);
}

/** An action's form, which closes once it is saved. */
export function ActionForm({ action, close }: { readonly action: Action; readonly close: () => void }) {
  return (
    <DescribedForm
      {...action}
      className="not-on-paper"
      onDone={(answer, values) => {
        close();
        action.onDone?.(answer, values);
      }}
    />
  );
}

interface ButtonOptions extends Offer {
  /** The name of the action's target, for screen readers. */
  readonly about?: string;
  readonly isCancellable?: true;
  /** The form stays open for as long as its draft, `draftName`, exists. */
  readonly resumesDraft?: true;
}

/** A button that is replaced by an action's form, and at last by its confirmation, if it has one. Both buttons have the same label. */
export function ActionButton<Verb extends Method = 'post', Path extends PathWith<Verb> = PathWith<Verb>>(
  props: ButtonOptions & FormProps<Verb, Path>,
) {
  const { about, isCancellable, resumesDraft, ...action } = props as unknown as ButtonOptions & Action;
  const { label, button, draftName = '' } = action;
  const isOffered = useIsOffered();
  const [isOpen, setOpen] = useState(false);
  const [confirmation, confirm] = useState<ReactNode>();
  const [draft] = useDraft<unknown>(draftName, undefined);
  if (!isOffered(action)) return null;
  if (confirmation !== undefined) return <Confirmation>{confirmation}</Confirmation>;
  if (!isOpen && !(resumesDraft === true && draft !== undefined))
    return (
      <Button variant="default" w="fit-content" {...button} aria-label={about && `${label}: ${about}`} onClick={() => setOpen(true)}>
        {label}
      </Button>
    );
  const close = (): void => setOpen(false);
  const onDone: Action['onDone'] = (answer, values) => {
    confirm(action.confirmation?.(answer));
    action.onDone?.(answer, values);
  };
  return <ActionForm action={{ submit: label, ...(isCancellable && { onCancel: close }), ...action, onDone }} close={close} />;
}

const keyOf = ({ path, label, params, name }: Action): string => JSON.stringify([path, label, params, name]);

interface RowProps {
  readonly actions: readonly Action[];
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** A row of buttons, each of which opens its form below. */
export function ActionRow({ actions, children }: RowProps) {
  const [openKey, open] = useState<string>();
  const offered = actions.filter(useIsOffered());
  const opened = offered.find((action) => keyOf(action) === openKey);
  const close = (): void => open(undefined);
  if (offered.length === 0 && !children) return null;
  return (
    <div className="record-actions">
      <Group gap="xs" mt="xs">
        {children}
        {offered.map((action) => (
          <Button
            key={keyOf(action)}
            size="xs"
            variant={action === opened ? 'light' : (action.button?.variant ?? 'default')}
            aria-expanded={action === opened}
            onClick={() => open(action === opened ? undefined : keyOf(action))}
          >
            {action.label}
          </Button>
        ))}
      </Group>
      {opened !== undefined && (
        <Box mt="sm">
          <ActionForm key={openKey} action={{ title: opened.label, onCancel: close, ...opened }} close={close} />
        </Box>
      )}
    </div>
  );
}
