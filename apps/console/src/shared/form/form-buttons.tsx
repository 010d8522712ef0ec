import { Button, Group } from '@mantine/core';

interface Props {
  readonly submit: string;
  readonly cancel: string;
  readonly isPending: boolean;
  readonly onCancel: () => void;
}

/** The buttons that submit and cancel a form with its own layout. */
export function FormButtons({ submit, cancel, isPending, onCancel }: Props) {
  return (
    <Group>
      <Button type="submit" loading={isPending}>
        {submit}
      </Button>
      <Button variant="default" onClick={onCancel}>
        {cancel}
      </Button>
    </Group>
  );
}
