import { Alert, Group, Stack, Text, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { usePlanFields } from '../../cases/plans/fields.js';
import { Opener } from '../../cases/plans/layout.js';
import { PaymentSummary, usePaymentName } from '../../cases/plans/payment-summary.js';
import type { BudgetLine, CasePlans, Payment, PlanProps } from '../../cases/plans/plan.js';
import { addReceipt } from '../../shared/api/send-file.js';
import { ApiForm } from '../../shared/form/api-form.js';
import type { Field, FormValues } from '../../shared/form/fields.js';
import { SideNote } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { Retraction } from './retraction.js';

function ReceiptInput({ onFile }: { readonly onFile: (file: File | undefined) => void }) {
  const { t } = useTranslation('plans');
  return (
    <TextInput
      type="file"
      label={t('receipt')}
      description={t('receipt.explained')}
      accept="application/pdf,image/*"
      maw={480}
      onChange={({ currentTarget }) => onFile(currentTarget.files?.[0])}
    />
  );
}

type Upload = (receipt: { readonly paymentId: string; readonly file: File }) => void;

interface FormProps {
  readonly of: CasePlans;
  readonly line: BudgetLine;
  readonly upload: Upload;
  readonly close: () => void;
}

function PaymentForm({ of, line: { lineId, currency, spent }, upload, close }: FormProps) {
  const { t } = useTranslation('plans');
  const common = usePlanFields();
  const [file, setFile] = useState<File>();
  const isLocal = (values: FormValues): boolean => values['isLocal'] === true;
  const fields: Field[] = [
    { name: 'amount', kind: 'money', label: `${t('amount')} (${currency})`, currency: () => currency },
    { name: 'isRefund', kind: 'flag', label: t('payment.refund'), isAsked: () => spent > 0 },
    common.pastDay('paidOn', t('paid-on')),
    { name: 'isLocal', kind: 'flag', label: t('payment.local') },
    { ...common.currency('localCurrency'), isAsked: isLocal },
    {
      name: 'localAmount',
      kind: 'money',
      label: t('payment.local-amount'),
      currency: (values) => (values['localCurrency'] ?? '') as string,
      isAsked: isLocal,
    },
    {
      name: 'receipt',
      kind: 'custom',
      label: t('receipt'),
      isAsked: () => !of.isTextClosed,
      render: () => <ReceiptInput onFile={setFile} />,
    },
    {
      name: 'noReceiptReason',
      kind: 'line',
      label: t('receipt.none'),
      hint: t('receipt.none-explained'),
      isOptional: true,
      isAsked: () => file === undefined,
    },
  ];
  return (
    <ApiForm
      path="/api/returns/{caseRef}/plan/payments"
      params={{ caseRef: of.caseRef }}
      name={lineId}
      fields={fields}
      toBody={({ isRefund, ...entered }) => ({
        ...entered,
        amount: Number(entered['amount']) * (isRefund === true ? -1 : 1),
        isLocal: undefined,
        lineId,
      })}
      onCancel={close}
      onDone={({ recordIds: [paymentId] }) => {
        if (file !== undefined && paymentId !== undefined) upload({ paymentId, file });
        close();
      }}
    />
  );
}

function PaymentEntry({ of, plan, payment, upload }: PlanProps & { readonly payment: Payment; readonly upload: Upload }) {
  const { t } = useTranslation('plans');
  const { paymentId, receipt, claimed, notClaimable, mayRetract } = payment;
  const name = usePaymentName(plan)(paymentId);
  const mayUpload = of.actions.includes('add-receipt') && (receipt === null || claimed === 0);
  const choose = (close: () => void) => (file: File | undefined) => {
    if (file === undefined) return;
    upload({ paymentId, file });
    close();
  };
  return (
    <Stack role="group" aria-label={name} gap={4} ps="sm" style={{ borderInlineStart: '3px solid var(--mantine-color-default-border)' }}>
      <PaymentSummary caseRef={of.caseRef} payment={payment} mayReadReceipt={!of.isTextClosed} />
      {notClaimable !== null && notClaimable !== 'donor-funded' && <SideNote>{t(`unclaimable.${notClaimable}`)}</SideNote>}
      <Group gap="xs">
        {mayUpload && (
          <Opener label={t(receipt === null ? 'receipt.add' : 'receipt.replace')}>
            {(close) => <ReceiptInput onFile={choose(close)} />}
          </Opener>
        )}
        {mayRetract && <Retraction caseRef={of.caseRef} recordId={paymentId} about={name} />}
      </Group>
    </Stack>
  );
}

/** Lists one budget line's payments. A payment is saved before its receipt, so a failed upload never means entering it twice. */
export function Payments({ of, plan, line }: PlanProps & { readonly line: BudgetLine }) {
  const { t } = useTranslation('plans');
  const { mutate, error, isPending } = useMutation({
    mutationFn: ({ paymentId, file }: Parameters<Upload>[0]) => addReceipt(of.caseRef, paymentId, file),
  });
  return (
    <>
      {plan.payments
        .filter(({ lineId }) => lineId === line.lineId)
        .map((payment) => (
          <PaymentEntry key={payment.paymentId} of={of} plan={plan} payment={payment} upload={mutate} />
        ))}
      {isPending && <Text role="status">{t('receipt.sending')}</Text>}
      {error !== null && (
        <>
          <Alert color="yellow">{t('receipt.failed')}</Alert>
          <ProblemNotice error={error} />
        </>
      )}
      {of.actions.includes('add-payment') && (
        <Opener label={t('payment.add')} isMain>
          {(close) => <PaymentForm of={of} line={line} upload={mutate} close={close} />}
        </Opener>
      )}
    </>
  );
}
