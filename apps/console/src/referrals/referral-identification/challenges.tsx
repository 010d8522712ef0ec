import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../shared/ui/format.js';
import { Actions } from '../record-form/actions.js';
import type { Action } from '../record-form/actions.js';
import { Card } from '../record-form/card.js';
import { Unverified } from '../referral-mechanism/unverified.js';
import { RecordEntry } from '../referral/record-entry.js';
import { useCommonFields, useRecordFields } from '../referral/record-fields.js';
import { CASEWORKERS, hasRole, mayRecord, PERSONS_SIDE, recordsOf } from '../referral/referral.js';
import type { Referral, SectionProps } from '../referral/referral.js';
import { useAnswerForm, useAnswering } from './answers.js';
import { Notification } from './notification.js';

function useChallengeActions(referral: Referral): (Action | false)[] {
  const { t } = useTranslation('referral');
  const { reasons, happenedAt } = useCommonFields();
  const [outcome, , positions, document] = useRecordFields()['challenge-outcome'];
  const formFor = useAnswerForm();
  const { status, reviewWindow, pendingChallenges, mechanism } = referral;
  const reviewers = useAnswering(referral)([mechanism.review.by]);
  const isInReview = pendingChallenges.some(({ type }) => type === 'review');
  const decided = { ...outcome, options: outcome.options.filter(({ value }) => value !== 'withdrawn') };
  const isForPerson = hasRole(referral, PERSONS_SIDE);
  const lodge = (type: 'review' | 'court'): Action => ({
    route: 'challenges',
    title: t(`lodge.${type}`),
    fields: [reasons, happenedAt],
    fixed: { type },
  });
  return [
    isForPerson && reviewWindow?.isOpen === true && !isInReview && { ...lodge('review'), isPrimary: true },
    isForPerson && lodge('court'),
    ...reviewers.map(
      (body): Action | false =>
        isInReview && {
          route: 'review-decisions',
          title: t('work.review'),
          isPrimary: true,
          ...formFor(body, [decided, reasons, positions, document, happenedAt]),
        },
    ),
    ...pendingChallenges.flatMap(({ challengeId, type }): (Action | false)[] => [
      type === 'court' &&
        mayRecord(referral, CASEWORKERS) && {
          route: 'challenge-outcomes',
          title: t('judgment.record'),
          fields: [decided, reasons, { ...document, isOptional: false }, happenedAt],
          fixed: { challengeId },
        },
      isForPerson && {
        route: 'challenge-outcomes',
        title: t(`withdraw.${type}`),
        fields: [reasons],
        fixed: { challengeId, outcome: 'withdrawn' },
      },
    ]),
    status === 'refused' &&
      hasRole(referral, ['identifier']) && {
        route: 'reopenings',
        title: t('reopen'),
        hint: t('reopen.hint'),
        fields: [reasons],
        needsProof: true,
      },
  ];
}

/** After a negative decision: the time for a review, challenges and their outcomes, and reopening on new facts. */
export function Challenges({ referral }: SectionProps) {
  const { t } = useTranslation('referral');
  const format = useFormat();
  const actions = useChallengeActions(referral);
  const { reviewWindow, mechanism } = referral;
  if (!recordsOf(referral, 'decision').some(({ facts }) => facts['outcome'] === 'negative')) return null;
  return (
    <Card title={t('challenges')}>
      {reviewWindow !== null && (
        <Text size="sm">
          {reviewWindow.through === null
            ? t('window.waits')
            : t(reviewWindow.isOpen ? 'window.open' : 'window.over', { day: format.day(reviewWindow.through) })}
          <Unverified mechanism={mechanism} path="review" />
        </Text>
      )}
      {recordsOf(referral, 'challenge', 'challenge-outcome', 'reopening').map((record) => (
        <RecordEntry key={record.recordId} referral={referral} record={record}>
          {record.kind === 'challenge-outcome' && record.recordId === reviewWindow?.recordId && (
            <Notification referral={referral} record={record} />
          )}
        </RecordEntry>
      ))}
      <Actions referralId={referral.referralId} actions={actions} />
    </Card>
  );
}
