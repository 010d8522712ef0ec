import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../shared/app/person.js';
import { useFormat } from '../../shared/ui/format.js';
import { TextList } from '../../shared/ui/text-list.js';
import { Actions } from '../record-form/actions.js';
import { Card } from '../../shared/ui/card.js';
import { useCommonFields } from './record-fields.js';
import { mayAct } from './referral.js';
import type { SectionProps } from './referral.js';

const BLOCKS = ['decision-pending', 'challenge-open', 'reflection-running', 'claim-open', 'package-pending'] as const;

export function Closing({ referral }: SectionProps) {
  const { t } = useTranslation('referral');
  const format = useFormat();
  const { organisation } = useMe();
  const { reasons } = useCommonFields();
  const { referralId, closingBlocks, closedAt, eraseAt, keeper } = referral;
  if (closedAt !== null)
    return eraseAt === null ? null : (
      <Card title={t('state.closed')}>
        <Text size="sm">{t('closed', { closed: format.day(closedAt), erased: format.day(eraseAt) })}</Text>
      </Card>
    );
  if (!mayAct(referral, 'referral.close') || organisation !== keeper) return null;
  return (
    <Card title={t('kind.closing')}>
      <Text size="sm">{t(closingBlocks.length === 0 ? 'close.hint' : 'close.blocked')}</Text>
      <TextList size="sm" items={closingBlocks.map((block) => t(`block.${BLOCKS.find((each) => each === block) ?? 'other'}`))} />
      <Actions
        referralId={referralId}
        actions={[closingBlocks.length === 0 && { route: 'closing', title: t('close'), fields: [reasons], needsProof: true }]}
      />
    </Card>
  );
}
