import { Anchor, List, Text } from '@mantine/core';
import { referralNumberOf } from '@safeguard/vocabulary/referral';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useMe } from '../../shared/app/person.js';
import { useFormat } from '../../shared/ui/format.js';
import { Actions } from '../record-form/actions.js';
import { Card } from '../record-form/card.js';
import { ReferralStateBadge } from './badges.js';
import { useCommonFields } from './record-fields.js';
import { mayRecord } from './referral.js';
import type { SectionProps } from './referral.js';

const BLOCKS = ['decision-pending', 'challenge-open', 'reflection-running', 'claim-open', 'package-pending'] as const;

/** Other files that may be about the same person. Only the keeper's identifiers are told. */
export function SimilarFiles({ referral }: SectionProps) {
  const { t } = useTranslation('referral');
  const format = useFormat();
  const { reasons } = useCommonFields();
  const { similar = [] } = referral;
  if (similar.length === 0 || referral.state === 'closed') return null;
  return (
    <Card title={t('similar')}>
      <ul className="entries">
        {similar.map(({ referralId, number, state, referredAt }) => (
          <li key={referralId}>
            <Text size="sm">
              <Anchor component={Link} href={`/referrals/${referralId}`} inherit underline="always">
                <bdi>{number}</bdi>
              </Anchor>{' '}
              {format.day(referredAt)} <ReferralStateBadge state={state} />
            </Text>
            <Actions
              referralId={referral.referralId}
              actions={[
                state !== 'closed' && {
                  route: 'attachments',
                  title: t('attach'),
                  hint: t('attach.hint'),
                  fields: [reasons],
                  fixed: { referralId },
                  needsProof: true,
                },
              ]}
            />
          </li>
        ))}
      </ul>
    </Card>
  );
}

export function Closing({ referral }: SectionProps) {
  const { t } = useTranslation('referral');
  const format = useFormat();
  const { organisation } = useMe();
  const { reasons } = useCommonFields();
  const { referralId, closingBlocks, closedAt, eraseAt, attachedTo, keeper } = referral;
  if (closedAt !== null)
    return (
      <Card title={t('state.closed')}>
        <Text size="sm">{t('closed', { closed: format.day(closedAt), erased: format.day(eraseAt ?? closedAt) })}</Text>
        {attachedTo !== null && (
          <Anchor component={Link} href={`/referrals/${attachedTo}`} size="sm">
            {t('attached', { number: referralNumberOf(attachedTo) })}
          </Anchor>
        )}
      </Card>
    );
  if (!mayRecord(referral, ['identifier']) || organisation !== keeper) return null;
  return (
    <Card title={t('kind.closing')}>
      <Text size="sm">{t(closingBlocks.length === 0 ? 'close.hint' : 'close.blocked')}</Text>
      <List size="sm">
        {closingBlocks.map((block) => (
          <List.Item key={block}>{t(`block.${BLOCKS.find((each) => each === block) ?? 'other'}`)}</List.Item>
        ))}
      </List>
      <Actions
        referralId={referralId}
        actions={[closingBlocks.length === 0 && { route: 'closing', title: t('close'), fields: [reasons], needsProof: true }]}
      />
    </Card>
  );
}
