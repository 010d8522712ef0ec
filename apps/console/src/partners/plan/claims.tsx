import { Text } from '@mantine/core';
import { allocateClaim } from '@safeguard/vocabulary/claim-allocation';
import { useTranslation } from 'react-i18next';
import { ClaimEntry } from '../../cases/plans/claim-entry.js';
import { Part } from '../../cases/plans/layout.js';
import { usePaymentName } from '../../cases/plans/payment-summary.js';
import type { CasePlans, Plan, PlanProps } from '../../cases/plans/plan.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { optionsOf } from '../../shared/form/fields.js';
import { useMoney } from '../../shared/form/money.js';
import { Caution } from '../../shared/ui/notes.js';
import { TextList } from '../../shared/ui/text-list.js';

interface PreviewProps {
  readonly plan: Plan;
  readonly funding: NonNullable<CasePlans['funding']>;
  readonly resubmitted: readonly string[];
}

/** Allocates the claim as the server does, with the rejected payments that the user has ticked. */
function nextClaim({ plan, funding, resubmitted }: PreviewProps) {
  const payments = plan.payments.map((payment) => {
    const { paymentId, notClaimable } = payment;
    const isOpen = notClaimable === null || notClaimable === 'ceiling-reached' || notClaimable === 'offset';
    return { ...payment, isEligible: isOpen || (notClaimable === 'rejected' && resubmitted.includes(paymentId)) };
  });
  const { items, cut } = allocateClaim(payments, funding.leftToClaim);
  const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);
  return { items, total: sum(items.map(({ amount }) => amount)), cut: sum([...cut.values()]) };
}

/** Previews the claim. A claim locks its payments, so a mistyped amount must be noticed before it is sent. */
function ClaimPreview(props: PreviewProps) {
  const {
    plan,
    funding: { currency },
  } = props;
  const { t } = useTranslation(['plans', 'terms']);
  const money = useMoney();
  const nameOf = usePaymentName(plan);
  const { items, total, cut } = nextClaim(props);
  const overspent = plan.lines.filter(({ lineId, spent, amount }) => spent > amount && items.some((item) => item.lineId === lineId));
  if (items.length + cut === 0) return null;
  return (
    <>
      <Text fw={600}>{t('claimable', { amount: money(total, currency) })}</Text>
      <TextList size="sm" items={items.map(({ paymentId, amount }) => nameOf(paymentId, amount))} />
      {(overspent.length > 0 || cut > 0) && (
        <Caution title={t('claim.check')}>
          {overspent.map(({ lineId, service, spent, amount }) => (
            <Text key={lineId} size="sm">
              {t('overspent')}: {t(`terms:${service}`)} · {t('spent', { spent: money(spent, currency), amount: money(amount, currency) })}
            </Text>
          ))}
          {cut > 0 && <Text size="sm">{t('claim.cut', { amount: money(cut, currency) })}</Text>}
        </Caution>
      )}
    </>
  );
}

export function Claims({ of: { caseRef, actions, funding }, plan }: PlanProps) {
  const { t } = useTranslation('plans');
  const nameOf = usePaymentName(plan);
  if (funding === null || (plan.claims.length === 0 && plan.claimable === 0)) return null;
  const rejected = plan.payments.filter(({ notClaimable }) => notClaimable === 'rejected').map(({ paymentId }) => paymentId);
  const resubmit = { name: 'resubmit', kind: 'choices', label: t('claim.again'), options: optionsOf(rejected, nameOf) } as const;
  return (
    <Part title={t('claims')}>
      {actions.includes('submit-claim') ? (
        <ApiForm
          path="/api/returns/{caseRef}/plan/claims"
          params={{ caseRef }}
          revision={plan.version ?? undefined}
          hint={t('claim.explained')}
          fields={rejected.length === 0 ? [] : [{ ...resubmit, isOptional: plan.claimable !== 0 }]}
          submit={t('claim.submit')}
        >
          {(values) => <ClaimPreview plan={plan} funding={funding} resubmitted={(values['resubmit'] ?? []) as string[]} />}
        </ApiForm>
      ) : (
        plan.claimable !== 0 && <ClaimPreview plan={plan} funding={funding} resubmitted={[]} />
      )}
      {plan.claims.map((claim) => (
        <ClaimEntry key={claim.claimId} plan={plan} claim={claim} />
      ))}
    </Part>
  );
}
