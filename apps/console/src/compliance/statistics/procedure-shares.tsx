import { Table, Text } from '@mantine/core';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { WideTable } from '../../shared/ui/wide-table.js';

type Shares = components['schemas']['ProcedureShares'];

function ShareTable({ by, rows }: { readonly by: keyof Shares; readonly rows: Shares['authorities'] }) {
  const { t, i18n } = useTranslation('statistics');
  const format = useFormat();
  const organisationName = useOrganisationName();
  const heading = useId();
  const percent = new Intl.NumberFormat(i18n.language, { style: 'percent', numberingSystem: 'latn' });
  const title = t(`procedure.${by}`);
  const head = [t('procedure.organisation'), t('procedure.decided'), t('procedure.own-request'), t('procedure.share')];
  return (
    <TitledSection id={heading} title={title}>
      {rows.length === 0 ? (
        <Text c="dimmed">{t('year.none')}</Text>
      ) : (
        <WideTable label={title} head={head}>
          {rows.map(({ organisation, total, count, rate }) => (
            <Table.Tr key={organisation}>
              <Table.Th scope="row">
                <bdi>{organisationName(organisation)}</bdi>
              </Table.Th>
              <Table.Td>{format.atMost(total)}</Table.Td>
              <Table.Td>{count === null ? t('hidden') : format.atMost(count)}</Table.Td>
              <Table.Td>{rate === null ? t('procedure.too-few') : `≈\u00a0${percent.format(rate)}`}</Table.Td>
            </Table.Tr>
          ))}
        </WideTable>
      )}
    </TitledSection>
  );
}

/** Shows how often each authority and counselling organisation used the short procedure. */
export function ProcedureShares({ of }: { readonly of: Shares | undefined }) {
  if (of === undefined) return null;
  return (
    <>
      <ShareTable by="authorities" rows={of.authorities} />
      <ShareTable by="counsellingOrganisations" rows={of.counsellingOrganisations} />
    </>
  );
}
