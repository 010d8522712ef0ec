import { Table } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { SideNote } from '../../shared/ui/notes.js';
import { WideTable } from '../../shared/ui/wide-table.js';
import { supportStatusOf } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';
import type { useSupportInDoubt } from '../case/unconfirmed-support.js';
import { ServiceStatus } from './service-status.js';

/** A yes to these questions removes a service only if a record supports it. */
const NEED_A_RECORD = ['safeHousing', 'familyTraced'] as const;

interface Props {
  readonly facts: PlannedReturn['facts'];
  readonly support: NonNullable<PlannedReturn['support']>;
  readonly doubts: ReturnType<typeof useSupportInDoubt>;
  readonly hasLeft: boolean;
}

/** Each required service with its status. Authorities and monitors also see who confirmed it, and which needs are not assessed. */
export function ServiceTable({ facts, support, doubts, hasLeft }: Props) {
  const { nameOf } = useFacts();
  const { t } = useTranslation(['support', 'terms']);
  const { confirmedBy = [], items = [] } = doubts.query.data ?? {};
  const requested = hasLeft ? [] : (items.find(({ supportRequestId }) => supportRequestId === support.supportRequestId)?.services ?? []);
  return (
    <WideTable label={t('table.services')} head={[t('choice.service'), t('table.status')]}>
      {support.required.map((code) => {
        const status = supportStatusOf(support, code, doubts);
        const partner = support.confirmed.includes(code) ? confirmedBy.find(({ services }) => services.includes(code)) : undefined;
        const { unassessed = false, reasons = [] } = requested.find((service) => service.code === code) ?? {};
        const undocumented = NEED_A_RECORD.find((fact) => reasons.includes(fact) && facts[fact] === 'yes');
        return (
          <Table.Tr key={code}>
            <Table.Th scope="row" fw={400}>
              {t(`terms:${code}`)}
              {unassessed && (
                <SideNote>
                  {undocumented === undefined
                    ? t('table.unassessed')
                    : t('table.undocumented', { fact: nameOf(undocumented), record: nameOf(FACTS[undocumented].evidence) })}
                </SideNote>
              )}
            </Table.Th>
            <Table.Td>
              <ServiceStatus status={status} /> {partner !== undefined && <bdi>{partner.partnerName}</bdi>}
            </Table.Td>
          </Table.Tr>
        );
      })}
    </WideTable>
  );
}
