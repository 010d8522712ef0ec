import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Citations } from '../../shared/rules/citations.js';
import { useRules } from '../../shared/rules/rules.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { TextList } from '../../shared/ui/text-list.js';
import { useTitles } from '../../shared/ui/titles.js';
import { useBarWords } from '../case/bars.js';
import type { OpenSafeguard, PlannedReturn } from '../case/planned-return.js';
import { useSafeguardReasons } from '../case/safeguard-reasons.js';
import { useReasonText } from '../travellers/who-travels.js';

/** Shows one legal bar with its rule, the recorded facts and the law. */
export function BarCard({ planned, open }: { readonly planned: PlannedReturn; readonly open: OpenSafeguard }) {
  const { t } = useTranslation('outcome');
  const format = useFormat();
  const titleOf = useTitles();
  const { wordingOf } = useRules();
  const { groundOf } = useBarWords(planned);
  const becauseOf = useReasonText(planned);
  const { code, bar, title, source } = open;
  const reasons = useSafeguardReasons(planned).data;
  const reviewed = reasons?.safeguards.find((each) => each.code === code);
  // Lists only the findings behind the bar. Unknown or missing items would suggest a way around the bar.
  const found = (reviewed?.because ?? []).filter(
    ({ value, evidenceState }) => (value ?? 'unknown') !== 'unknown' || evidenceState === 'adverse',
  );
  const onRecord = new Set(
    found.map(({ evidenceState, ...because }) =>
      becauseOf(evidenceState === 'adverse' && because.expression.includes('(EV-') ? { ...because, evidenceState } : because),
    ),
  );
  return (
    <Card
      id={code}
      title={bar === 'adverse' ? format.first(groundOf(open)) : t('awaited', { ground: groundOf(open) })}
      tone={bar === 'adverse' ? 'critical' : 'danger'}
    >
      <Text size="sm">{wordingOf(code, 'explanation', reviewed?.explanation)}</Text>
      {onRecord.size > 0 && (
        <div>
          <Text size="sm" fw={600}>
            {t('on-record')}
          </Text>
          <TextList size="sm" items={[...onRecord]} />
        </div>
      )}
      <div>
        <Text size="sm" fw={600}>
          {t('law', { rule: titleOf(code, title) })}
        </Text>
        <Citations code={code} abbreviated={source} asOf={planned.review?.asOf} state={reasons?.state} />
      </div>
    </Card>
  );
}
