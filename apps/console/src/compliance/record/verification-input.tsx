import { Stack, Textarea, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** A saved checkpoint and the log's key, against which to verify it. Either may be empty. */
export interface VerificationInput {
  readonly kept: string;
  readonly key: string;
}

export default function VerificationInputFields({
  given,
  change,
}: {
  readonly given: VerificationInput;
  readonly change: (given: VerificationInput) => void;
}) {
  const { t } = useTranslation('record');
  return (
    <Stack maw={640}>
      <Textarea
        label={t('check.kept')}
        description={t('check.kept-explained')}
        autosize
        minRows={3}
        value={given.kept}
        onChange={({ currentTarget }) => change({ ...given, kept: currentTarget.value })}
      />
      <TextInput
        label={t('check.key')}
        description={t('check.key-explained')}
        value={given.key}
        onChange={({ currentTarget }) => change({ ...given, key: currentTarget.value })}
      />
    </Stack>
  );
}
