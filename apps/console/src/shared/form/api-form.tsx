import { Button, Group, Stack, Text, Title } from '@mantine/core';
import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import { problemOf } from '../api/problem.js';
import { Confirmation } from '../ui/notes.js';
import { ProveIdentity } from '../ui/prove-identity.js';
import type { AnyForm, FormProps, Method, PathWith } from './action.js';
import { apiFields } from './api-fields.js';
import { CheckedForm } from './checked-form.js';
import { changedProperties } from './edits.js';
import { FieldInputs } from './field-inputs.js';
import { bodyOf, initialOf, withAnswers } from './fields.js';
import { useEdits } from './use-edits.js';

function Form({ name, ...props }: AnyForm & { readonly name: string }) {
  const {
    method = 'post',
    path,
    params,
    revision,
    fields,
    fixed,
    toBody,
    initial,
    title,
    titleOrder = 3,
    hint,
    onCancel,
    children,
  } = props;
  const { t } = useTranslation();
  const heading = useId();
  const recorded = { ...initialOf(fields), ...initial };
  const { edits, values: typed, conflicts, change, clear: clearDraft, sendsDraft, acknowledgeConflicts } = useEdits(name, recorded);
  const write = api.useMutation(method, path, sendsDraft);
  const values = withAnswers(fields, typed);
  const form = useRef<HTMLFormElement>(null);
  const sentRevision = useRef(revision);
  // After a 412 the record is read again. Submitting then either points out a conflict or saves the merged result.
  const mayMerge = props.sendsChanges === true && problemOf(write.error)?.status === 412;
  const { reset } = write;
  useEffect(() => {
    if (!mayMerge || revision === sentRevision.current) return;
    reset();
    form.current?.requestSubmit();
  }, [mayMerge, revision, reset]);

  const cancel = (): void => {
    clearDraft();
    onCancel?.();
  };
  const send = async (): Promise<void> => {
    const changed = changedProperties(edits, recorded);
    if (props.sendsChanges === true && changed.length === 0) {
      cancel();
      return;
    }
    const sent = Object.entries(bodyOf(fields, values)).filter(([property]) => props.sendsChanges !== true || changed.includes(property));
    const entered = { ...Object.fromEntries(sent), ...fixed };
    sentRevision.current = revision;
    const request = { params: { path: params, version: revision }, body: (await toBody?.(entered, values, changed)) ?? entered };
    const answer = await write.mutateAsync(request as never).then(
      (value) => ({ value }),
      (error: unknown): undefined => {
        props.onError?.(error);
      },
    );
    if (answer === undefined) return;
    clearDraft();
    props.onDone?.(answer.value, values);
  };
  return (
    <CheckedForm
      ref={form}
      className={`api-form ${props.className ?? ''}`}
      aria-label={props['aria-label']}
      aria-labelledby={title === undefined ? undefined : heading}
      error={write.error}
      onSubmit={() => void send()}
      onInvalid={acknowledgeConflicts}
    >
      <Stack>
        {title !== undefined && (
          <Title order={titleOrder} size={titleOrder === 2 ? 'h2' : 'h5'} id={heading}>
            {title}
          </Title>
        )}
        {hint !== undefined && <Text size="sm">{hint}</Text>}
        {props.intro}
        {props.needsProof === true && <ProveIdentity />}
        <FieldInputs
          fields={apiFields(method, path, fields)}
          typed={values}
          conflicts={revision === undefined ? {} : conflicts}
          error={write.error}
          onChange={change}
        />
        {typeof children === 'function' ? children(values) : children}
        <Group>
          <Button {...props.submitStyle} type="submit" loading={write.isPending}>
            {props.submit ?? t('form.save')}
          </Button>
          {onCancel !== undefined && (
            <Button variant="default" onClick={cancel}>
              {t('form.cancel')}
            </Button>
          )}
        </Group>
        {write.isSuccess && props.confirmation !== undefined && <Confirmation>{props.confirmation(write.data)}</Confirmation>}
      </Stack>
    </CheckedForm>
  );
}

/** For a description that the compiler has already checked against its route. */
export function DescribedForm(form: AnyForm) {
  // The draft name includes the path parameters, so that `hasDraftFor` finds a case's forms.
  const name = form.draftName ?? JSON.stringify([form.method ?? 'post', form.path, form.params, form.name ?? form.title]);
  return <Form key={name} {...form} name={name} />;
}

/**
 * A form for one API write operation. The input is kept across navigation, a reload, a rejected request and a conflict, until it is saved or
 * cancelled.
 */
export function ApiForm<Verb extends Method = 'post', Path extends PathWith<Verb> = PathWith<Verb>>(props: FormProps<Verb, Path>) {
  return <DescribedForm {...(props as unknown as AnyForm)} />;
}
