import { Code, List, Text } from '@mantine/core';
import { EVIDENCE_ISSUERS } from '@safeguard/vocabulary/evidence';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { useMe } from '../../../shared/app/person.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { Page } from '../../../shared/ui/page.js';
import { useFacts } from '../../../shared/facts/facts.js';
import { useRules } from '../../../shared/rules/rules.js';
import { useSourceNotes } from '../../../shared/rules/source-notes.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { useTitles } from '../../../shared/ui/titles.js';
import { comma } from '../../../shared/ui/format.js';

type Rule = components['schemas']['RuleView'];
type Safeguard = components['schemas']['SafeguardView'];

/** For analysts only. */
const Impact = lazy(async () => ({ default: (await import('./impact.js')).Impact }));

function Sources({ sources }: { readonly sources: Safeguard['sources'] }) {
  const { t } = useTranslation('world');
  const notesOn = useSourceNotes();
  return (
    <TitledSection id="sources" title={t('sources')}>
      <List>
        {sources.map((source) => (
          <List.Item key={`${source.instrument} ${source.article ?? ''}`}>
            <bdi lang="en">
              {source.article !== undefined && <strong>{source.article} </strong>}
              {source.title}
            </bdi>
            {notesOn(source)}
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}

const issuersOf = (evidenceKind: string): readonly string[] | undefined =>
  (EVIDENCE_ISSUERS as Readonly<Record<string, readonly string[]>>)[evidenceKind];

/** Lists the inputs of a rule, and who can establish each. */
function RuleInputs({ reads }: { readonly reads: Rule['reads'] }) {
  const { t } = useTranslation('world');
  const { nameOf, whoOf } = useFacts();
  return (
    <TitledSection id="reads" title={t('reads')}>
      <List>
        {reads.map(({ kind, name, by = [], validDays }) => (
          <List.Item key={`${kind} ${name}`}>
            {nameOf(name.replace('c.', ''))}
            {by.length > 0 && ` · ${t('said-by', { who: (issuersOf(name) ?? by).map(whoOf).join(comma()) })}`}
            {validDays !== undefined && ` · ${t('valid-days', { count: validDays })}`}
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}

const RULE_FUNCTIONS = ['maybe', 'notshown', 'is', 'may', 'over', 'atLeast', 'ev', 'against', 'svc', 'svcAny'] as const;

/** Explains the functions of the rule language, for readers who are not programmers. */
function Glossary({ text }: { readonly text: string }) {
  const { t } = useTranslation('world');
  const used = RULE_FUNCTIONS.filter((word) => new RegExp(`\\b${word}\\(`).test(text));
  return (
    <List size="sm">
      {used.map((word) => (
        <List.Item key={word}>
          <Code>{word}</Code> {t(`word.${word}`)}
        </List.Item>
      ))}
    </List>
  );
}

function Conditions({ conditions }: { readonly conditions: Readonly<Record<'applies' | 'met' | 'condition', string | undefined>> }) {
  const { t } = useTranslation('world');
  const parts = (['applies', 'met', 'condition'] as const).flatMap((part) => {
    const text = conditions[part];
    return text === undefined ? [] : [{ part, text }];
  });
  return (
    <TitledSection id="conditions" title={t('conditions')}>
      {parts.map(({ part, text }) => (
        <div key={part}>
          <Text fw={600} size="sm">
            {t(`part.${part}`)}
          </Text>
          {text === 'true' ? (
            <Text mb="xs">{t('part.always')}</Text>
          ) : (
            <Code block mb="xs" tabIndex={0} style={{ whiteSpace: 'pre-wrap' }}>
              {text}
            </Code>
          )}
        </div>
      ))}
      <Glossary text={parts.map(({ text }) => text).join(' ')} />
    </TitledSection>
  );
}

/** Shows one rule: what it asks and why, its legal sources, and its exact conditions. */
export function Screen() {
  const { t } = useTranslation(['world', 'terms']);
  const titleOf = useTitles();
  const { wordingOf, factorOf } = useRules();
  const { code = '' } = useParams();
  const { may } = useMe();
  const found = api.useQuery('get', '/api/rulebook/rules/{code}', { params: { path: { code } } });
  const title = found.data?.safeguard?.title ?? found.data?.factor?.title;
  return (
    <Page title={`${code} ${title === undefined ? '' : titleOf(code, factorOf(code, title))}`.trim()}>
      <Loaded query={found}>
        {({ safeguard, factor, reads }) => (
          <>
            {safeguard !== undefined && (
              <>
                <Text fw={600}>{t(`terms:effect.${safeguard.effect}`)}</Text>
                <Text fz="lg">{wordingOf(code, 'question', safeguard.question)}</Text>
                <Text>{wordingOf(code, 'explanation', safeguard.explanation)}</Text>
                <Text>
                  {t('remedy')} {wordingOf(code, 'remedy', safeguard.remedy)}
                </Text>
                <Sources sources={safeguard.sources} />
              </>
            )}
            {factor !== undefined && <Text fw={600}>{t(`weight.${factor.weight}`)}</Text>}
            <RuleInputs reads={reads} />
            <Conditions conditions={{ applies: safeguard?.applies, met: safeguard?.met, condition: factor?.condition }} />
            {may('rulebook.impact') && /^(SG|RF)-\d\d$/.test(code) && (
              <Suspense>
                <Impact key={code} code={code} safeguard={safeguard} factor={factor} />
              </Suspense>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
