import { Anchor, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { referralNumberOf } from '@safeguard/vocabulary/referral';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { isAboutReferral, leadsOf } from './alert-links.js';
import { caseOf } from './alerts-by-case.js';

/** A link, or plain text if the user has no screen for it. */
export function Lead({
  to,
  onClick,
  children,
}: {
  readonly to: string | undefined;
  readonly onClick?: () => void;
  readonly children: string;
}) {
  if (to === undefined) return <Text size="sm">{children}</Text>;
  return (
    <Anchor component={Link} href={to} size="sm" onClick={() => onClick?.()}>
      {children}
    </Anchor>
  );
}

/** Names the return or referral that an alert concerns, and links to it. */
export function CaseLink({ alert, onClick }: { readonly alert: components['schemas']['AlertView']; readonly onClick?: () => void }) {
  const { t } = useTranslation('alerts');
  const { roles } = useMe();
  const caseRef = caseOf(alert);
  if (caseRef === null) return <Text size="sm">{t(alert.count > 1 ? 'several-cases' : 'no-case')}</Text>;
  return (
    <Lead to={leadsOf(alert, roles).case} onClick={() => onClick?.()}>
      {isAboutReferral(alert) ? t('referral', { reference: referralNumberOf(caseRef) }) : t('case', { reference: caseNumberOf(caseRef) })}
    </Lead>
  );
}
