import { Text, TextInput } from '@mantine/core';
import { formatAmount } from '@safeguard/vocabulary/money';
import type { TextInputProps } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { parseAmount } from './amounts.js';
import type { unitsOf } from './fields.js';

/** Shows how the amount is parsed, so that a misplaced separator is noticed before saving. */
export function AmountInput({ units, ...input }: TextInputProps & { readonly units: ReturnType<typeof unitsOf>; readonly value: string }) {
  const { t } = useTranslation();
  const amount = parseAmount(input.value, ...units);
  return (
    <>
      <TextInput {...input} inputMode="decimal" autoComplete="off" maw={320} />
      <Text size="sm" mt={4} aria-live="polite">
        {amount === undefined ? '\u00a0' : t('form.amount-read', { amount: formatAmount(amount, ...units) })}
      </Text>
    </>
  );
}
