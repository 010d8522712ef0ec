import { Button, Checkbox, Fieldset, Flex, NativeSelect, Radio, SimpleGrid, Stack, Textarea, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../shared/refusals/refusal.js';
import { SearchedSelect } from '../../shared/ui/searched-select.js';
import { askedOf, initialOf, minorUnitsIn } from './fields.js';
import type { Field, Typed } from './fields.js';

const LEAST_REASONS = 10;
const INPUT_TYPES = { line: 'text', email: 'email', day: 'date', instant: 'datetime-local', count: 'number' } as const;
/** Without a limit, a browser takes six digits for the year. */
const LATEST = { day: '9999-12-31', instant: '9999-12-31T23:59' } as const;

interface Props {
  readonly typed: Typed;
  readonly onChange: (typed: Typed) => void;
  readonly error: unknown;
  /** Where these fields are in the request body. */
  readonly pointer?: string;
}

function Rows({ field, typed, onChange, error, pointer = '#' }: Props & { readonly field: Field & { kind: 'list' } }) {
  const { t } = useTranslation('record-form');
  const rows = (typed[field.name] ?? []) as readonly Typed[];
  const change = (next: readonly Typed[]): void => onChange({ ...typed, [field.name]: next });
  return (
    <Stack gap="xs" role="group" aria-label={field.label}>
      {rows.map((row, index) => (
        <Fieldset key={index} legend={`${field.label} ${String(index + 1)}`}>
          <Stack gap="xs">
            <FieldInputs
              fields={field.fields}
              typed={row}
              error={error}
              pointer={`${pointer}/${String(index)}`}
              onChange={(changed) => change(rows.with(index, changed))}
            />
            <Button variant="subtle" size="xs" w="fit-content" onClick={() => change(rows.toSpliced(index, 1))}>
              {t('remove')}
            </Button>
          </Stack>
        </Fieldset>
      ))}
      <Button variant="default" size="xs" w="fit-content" onClick={() => change([...rows, initialOf(field.fields)])}>
        {field.add}
      </Button>
    </Stack>
  );
}

function FieldInput({ field, pointer: parent = '#', ...props }: Props & { readonly field: Field }) {
  const { typed, onChange, error } = props;
  const { name, label, hint, isOptional = false } = field;
  const pointer = `${parent}/${name.replaceAll('.', '/')}`;
  const set = (value: Typed[string]): void => onChange({ ...typed, [name]: value });
  const shown = { label, error: fieldError(error, pointer), ...(hint !== undefined && { description: hint }) };
  const text = (typed[name] ?? '') as string;
  const codes = { value: (typed[name] ?? []) as string[], onChange: set };
  const typing = {
    ...shown,
    required: !isOptional,
    value: text,
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) => set(currentTarget.value),
  };
  switch (field.kind) {
    case 'list':
      return <Rows {...props} field={field} pointer={pointer} />;
    case 'flag':
      return <Checkbox {...shown} checked={typed[name] === true} onChange={({ currentTarget }) => set(currentTarget.checked)} />;
    case 'choice':
    case 'yes-no':
      return (
        <Radio.Group {...shown} withAsterisk={!isOptional} value={text} onChange={set}>
          <Flex mt={6} wrap="wrap" rowGap="xs" columnGap="lg">
            {field.options.map((option) => (
              <Radio key={option.value} {...option} required={!isOptional} />
            ))}
          </Flex>
        </Radio.Group>
      );
    case 'choices':
      return (
        <Checkbox.Group {...shown} withAsterisk={!isOptional} {...codes}>
          <SimpleGrid mt={6} cols={{ base: 1, xs: 2 }} verticalSpacing="xs">
            {field.options.map((option) => (
              <Checkbox key={option.value} {...option} />
            ))}
          </SimpleGrid>
        </Checkbox.Group>
      );
    case 'search':
      return <SearchedSelect {...shown} {...codes} data={field.options} />;
    case 'select':
      return <NativeSelect {...typing} data={[{ value: '', label: '' }, ...field.options]} />;
    case 'text':
    case 'reasons':
      return <Textarea {...typing} dir="auto" autosize minRows={2} minLength={field.kind === 'reasons' ? LEAST_REASONS : 1} />;
    case 'money':
      return <TextInput {...typing} type="number" min={0} step={1 / minorUnitsIn(field.currency(typed))} maw={320} />;
    case 'day':
    case 'instant':
      return <TextInput {...typing} type={INPUT_TYPES[field.kind]} max={LATEST[field.kind]} maw={320} />;
    default:
      return <TextInput {...typing} type={INPUT_TYPES[field.kind]} autoComplete="off" />;
  }
}

export function FieldInputs({ fields, ...props }: Props & { readonly fields: readonly Field[] }) {
  return askedOf(fields, props.typed).map((field) => <FieldInput key={field.name} field={field} {...props} />);
}
