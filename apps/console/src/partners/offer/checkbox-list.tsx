import { Checkbox, Fieldset, Stack, Text } from '@mantine/core';

interface Props<Code extends string> {
  readonly legend: string;
  readonly explained: string;
  readonly all: readonly Code[];
  readonly nameOf: (code: Code) => string;
  readonly chosen: readonly Code[];
  readonly choose: (codes: Code[]) => void;
}

/** A short list of checkboxes, all visible at once. */
export function CheckboxList<Code extends string>({ legend, explained, all, nameOf, chosen, choose }: Props<Code>) {
  return (
    <Fieldset legend={legend}>
      <Stack gap="xs">
        <Text size="sm">{explained}</Text>
        {all.map((code) => (
          <Checkbox
            key={code}
            label={nameOf(code)}
            checked={chosen.includes(code)}
            onChange={({ currentTarget: { checked } }) => choose(all.filter((each) => (each === code ? checked : chosen.includes(each))))}
          />
        ))}
      </Stack>
    </Fieldset>
  );
}
