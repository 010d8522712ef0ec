import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** As it was entered: any of it may be missing. */
export interface Known {
  readonly names?: readonly { kind?: 'official' | 'known-as' | 'former'; given?: string; family?: string; full?: string }[];
  readonly birthDate?: string;
  readonly birthPlace?: string;
  readonly numbers?: readonly { kind?: string; number: string; country?: string }[];
  readonly documents?: readonly { number: string; country?: string }[];
  readonly contact?: { emails?: readonly string[]; phones?: readonly string[]; address?: string; safeWay?: string } | null;
  readonly inDoubt?: boolean;
}

const together = (separator: string, ...parts: readonly (string | undefined)[]): string =>
  parts.filter((part) => part !== undefined && part !== '').join(separator);

/** Each thing that is known of somebody, under the name of what it is. */
function linesOf({ names = [], birthDate, birthPlace, numbers = [], documents = [], contact: found }: Known) {
  const contact = found ?? {};
  const called = names.map(
    ({ kind, given, family, full }) =>
      [kind === undefined || kind === 'official' ? 'name' : kind, full ?? together(' ', given, family)] as const,
  );
  const papers = [...numbers, ...documents].map(({ number, country }) => together(' · ', number, country));
  const rest = [
    ['born', together(', ', birthDate, birthPlace)],
    ['papers', together(', ', ...papers)],
    ['contact', together(', ', ...(contact.phones ?? []), ...(contact.emails ?? []))],
    ['address', contact.address ?? ''],
    ['safe-way', contact.safeWay ?? ''],
  ] as const;
  return [...called, ...rest].filter(([, value]) => value !== '');
}

/** Somebody, for those who may know who it is. null: erased. */
export function KnownPerson({ known }: { readonly known: Known | null }) {
  const { t } = useTranslation('oversight');
  if (known === null) return <Text>{t('file.erased')}</Text>;
  return (
    <div>
      {known.inDoubt === true && <Text fw={600}>{t('file.in-doubt')}</Text>}
      <List>
        {linesOf(known).map(([what, value]) => (
          <List.Item key={`${what} ${value}`}>
            {t(`file.${what}`)}: <bdi>{value}</bdi>
          </List.Item>
        ))}
      </List>
    </div>
  );
}
