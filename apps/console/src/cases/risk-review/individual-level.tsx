import { List, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useRules } from '../../shared/rules/rules.js';
import type { Reasons } from '../case/safeguard-reasons.js';
import { LevelCard } from './level-card.js';

const WEIGHTS = ['grave', 'major', 'minor'] as const;

function FactorList({ factors }: Pick<Reasons, 'factors'>) {
  const { factorOf } = useRules();
  return (
    <List size="sm">
      {factors.map(({ code, title }) => (
        <List.Item key={code}>{factorOf(code, title)}</List.Item>
      ))}
    </List>
  );
}

/** Lists the established risk factors by weight, and then the unknown factors that count. */
export function IndividualLevel({ level, factors }: Pick<Reasons, 'factors'> & { readonly level: string | null }) {
  const { t } = useTranslation(['risk-review', 'facts']);
  const established = factors.filter(({ truth }) => truth === 'yes');
  // An unknown factor counts one class lower, so an unknown minor factor does not count.
  const unknown = factors.filter(({ truth, weight }) => truth === 'unknown' && weight !== 'minor');
  return (
    <LevelCard id="individual-level" title={t('facts:individual')} level={level}>
      <Stack gap="xs">
        {established.length === 0 && <Text size="sm">{t('factors.none')}</Text>}
        {WEIGHTS.filter((weight) => established.some((factor) => factor.weight === weight)).map((weight) => (
          <div key={weight}>
            <Text size="sm" fw={600}>
              {t(`factors.${weight}`)}
            </Text>
            <FactorList factors={established.filter((factor) => factor.weight === weight)} />
          </div>
        ))}
        {unknown.length > 0 && (
          <details className="folded" open={level !== null}>
            <summary>{t('factors.unknown', { count: unknown.length })}</summary>
            {(['grave', 'major'] as const)
              .filter((weight) => unknown.some((factor) => factor.weight === weight))
              .map((weight) => (
                <div key={weight}>
                  <Text size="sm" fw={600}>
                    {t(weight === 'grave' ? 'factors.as-major' : 'factors.as-minor')}
                  </Text>
                  <FactorList factors={unknown.filter((factor) => factor.weight === weight)} />
                </div>
              ))}
          </details>
        )}
        <Text size="xs" c="dimmed">
          {t('factors.rule')}
        </Text>
      </Stack>
    </LevelCard>
  );
}
