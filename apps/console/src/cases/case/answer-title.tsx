import { useTranslation } from 'react-i18next';
import { useRules } from '../../shared/rules/rules.js';
import { CodeTitle } from '../history/code-title.js';
import type { PlannedReturn } from './planned-return.js';

/** What a decision must respond to. The bare title of an unknown risk factor or an unanswered safeguard would read as a finding. */
export function AnswerTitle({ planned, code }: { readonly planned: PlannedReturn; readonly code: string }) {
  const { t } = useTranslation('outcome');
  const { factorOf, wordingOf } = useRules();
  if (planned.review?.factors.includes(`${code}?`) === true) return t('undocumented-risk', { risk: factorOf(code) });
  const open = planned.openSafeguards.find((each) => each.code === code);
  return open?.standing === 'unanswered' ? wordingOf(code, 'question', open.question ?? open.title) : <CodeTitle code={code} />;
}
