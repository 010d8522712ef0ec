import { Anchor } from '@mantine/core';

/** A telephone number that can be dialled, and that reads left to right in every language. For a number inside text, use `phoneText`. */
export function Phone({ number }: { readonly number: string }) {
  return (
    <Anchor href={`tel:${number.replaceAll(/[^+\d]/g, '')}`} dir="ltr" display="inline-block" inherit underline="always">
      {number}
    </Anchor>
  );
}
