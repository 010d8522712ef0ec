import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { comma, useFormat } from '../../../shared/ui/format.js';
import { ProblemNotice } from '../../../shared/ui/problem-notice.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { TextList } from '../../../shared/ui/text-list.js';
import { VETTING_DATES } from './partner-status.js';

type Partner = components['schemas']['PartnerViewDto'];
type PartnerProposal = components['schemas']['ProposedChangeDto'];

const FLAGS = ['hasAccount', 'childLicensed', 'childPolicy', 'childStaffVetted'] as const;
const CONTACT = ['contactEmail', 'contactPhone'] as const;

/** Describes the proposed change, one line for each field. */
function useLines(partner: Partner, proposal: PartnerProposal): readonly string[] {
  const { t } = useTranslation(['operator', 'offer', 'directory']);
  const format = useFormat();
  const regionName = useRegionName();
  const line = (what: string, value: string): string => `${what}: ${value}`;
  const { conflicts, places = [] } = proposal;
  return [
    ...(proposal.forAllAuthorities === true ? [t('scope.extend')] : []),
    ...CONTACT.flatMap((name) => (typeof proposal[name] === 'string' ? [line(t(`offer:${name}`), proposal[name])] : [])),
    ...FLAGS.flatMap((name) => {
      const what = t(`offer:${name}`);
      return proposal[name] === undefined ? [] : [proposal[name] ? what : t('proposed.not', { what })];
    }),
    ...VETTING_DATES.flatMap((name) => (typeof proposal[name] === 'string' ? [line(t(`day.${name}`), format.day(proposal[name]))] : [])),
    ...(conflicts === undefined
      ? []
      : [line(t('directory:conflicts'), conflicts.map((code) => t(`directory:conflict.${code}`)).join(comma()) || '–')]),
    ...places.map(({ placeId, premises }) => {
      const label = partner.places.find((place) => place.placeId === placeId)?.label ?? '';
      return line(`${label}, ${t('directory:premises')}`, premises.map(regionName).join(comma()) || '–');
    }),
  ];
}

/** Shows a proposed change to a partner that is or was vetted. A second person approves it, and either can withdraw it. */
export function ProposedChange({ partner, wish: proposal }: { readonly partner: Partner; readonly wish: PartnerProposal }) {
  const { t } = useTranslation('operator');
  const lines = useLines(partner, proposal);
  const change = api.useMutation('patch', '/api/partners/{id}');
  const params = { path: { id: partner.partnerId }, version: partner.version };
  return (
    <Alert color="yellow" title={t('proposed')}>
      <Stack gap="xs">
        <TextList size="sm" items={lines} />
        <Text size="sm">{t(partner.firstWordIsYours ? 'proposed.yours' : 'proposed.check')}</Text>
        {change.error !== null && <ProblemNotice error={change.error} isWrite />}
        <Group>
          {!partner.firstWordIsYours && (
            <Button loading={change.isPending} onClick={() => change.mutate({ params, body: { status: 'vetted' } })}>
              {t('proposed.agree')}
            </Button>
          )}
          <Button variant="default" loading={change.isPending} onClick={() => change.mutate({ params, body: { proposed: null } })}>
            {t('proposed.take-back')}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}
