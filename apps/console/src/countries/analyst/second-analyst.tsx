import { Anchor, Button, Group, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

interface Props {
  /** Of what waits, for those who hear the button without what stands around it. */
  readonly name: string;
  readonly sent: { readonly isPending: boolean; readonly error: unknown };
  readonly onAgree: () => void;
}

/** What makes a place look safer waits for a second analyst, who agrees here. */
export function SecondAnalyst({ name, sent, onAgree }: Props) {
  const { t } = useTranslation('analyst');
  return (
    <Stack gap="xs" align="flex-start">
      <Text size="sm">{t('override.waits')}</Text>
      {sent.error !== null && <ProblemNotice error={sent.error} isWrite />}
      <Button size="xs" loading={sent.isPending} aria-label={`${t('override.agree')}: ${name}`} onClick={onAgree}>
        {t('override.agree')}
      </Button>
    </Stack>
  );
}

/** Until somebody keeps it, one more analyst is enough to end it. */
export function EndAsked({
  name,
  reason,
  sent,
  onKeep,
}: Omit<Props, 'onAgree'> & { readonly reason: string; readonly onKeep: () => void }) {
  const { t } = useTranslation('analyst');
  return (
    <Stack gap="xs" align="flex-start">
      <Text size="sm">
        {t('end.asked')} {reason}
      </Text>
      {sent.error !== null && <ProblemNotice error={sent.error} isWrite />}
      <Button size="xs" loading={sent.isPending} aria-label={`${t('end.keep')}: ${name}`} onClick={onKeep}>
        {t('end.keep')}
      </Button>
    </Stack>
  );
}

/** Notes and judgements of regions wait on their country's page, where nobody would look for them. */
export function AwaitingSecond({ countries }: { readonly countries: readonly string[] }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  if (countries.length === 0) return null;
  return (
    <Group>
      <Text fw={600}>{t('events.awaiting')}</Text>
      {countries.map((country) => (
        <Anchor key={country} component={Link} href={`/countries/${country}`}>
          {format.country(country)}
        </Anchor>
      ))}
    </Group>
  );
}
