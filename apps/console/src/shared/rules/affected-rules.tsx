import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import type { components } from '../api/schema.js';
import { comma } from '../ui/format.js';
import { Loaded } from '../ui/loading.js';
import { useTitles } from '../ui/titles.js';
import { Citations } from './citations.js';
import { useRules } from './rules.js';

type Rulebook = components['schemas']['RulebookView'];

/** Matches a condition that depends on the risk level rather than on a fact. */
const FOLLOWS_LEVEL = /\br\.(?:overall|individual)\b/;

const reads = (condition: string, fact: string): boolean => new RegExp(`\\b${fact}\\b`).test(condition);

/** Finds the safeguards that a fact decides, and the risk factors that it counts towards. Those factors trigger further safeguards. */
function decidedBy({ safeguards, factors }: Rulebook, fact: string) {
  const counted = factors.filter(({ condition }) => reads(condition, fact));
  const decided = safeguards.filter(({ applies, met }) => reads(applies, fact) || reads(met, fact));
  const isCounted = counted.length > 0 && decided.length === 0;
  return { counted, decided: isCounted ? safeguards.filter(({ applies }) => FOLLOWS_LEVEL.test(applies)) : decided };
}

/** Explains which rules depend on an answer, with the rulebook's wording and sources. */
export default function AffectedRules({ fact }: { readonly fact: string }) {
  const { t } = useTranslation('facts');
  const titleOf = useTitles();
  const { wordingOf, factorOf } = useRules();
  const rulebook = api.useQuery('get', '/api/rulebook', {}, { staleTime: Infinity });
  return (
    <Loaded query={rulebook}>
      {(found) => {
        const { counted, decided } = decidedBy(found, fact);
        if (counted.length + decided.length === 0) return <Text size="sm">{t('about.context')}</Text>;
        return (
          <List size="sm">
            {counted.length > 0 && (
              <List.Item>{t('about.counts', { factors: counted.map(({ code, title }) => factorOf(code, title)).join(comma()) })}</List.Item>
            )}
            {decided.map((safeguard) => (
              <List.Item key={safeguard.code}>
                <strong>{titleOf(safeguard.code, safeguard.title)}.</strong>{' '}
                {wordingOf(safeguard.code, 'explanation', safeguard.explanation)}
                <Citations code={safeguard.code} />
              </List.Item>
            ))}
          </List>
        );
      }}
    </Loaded>
  );
}
