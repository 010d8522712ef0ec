import { Anchor, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { assessmentPath, useFiledAssessment } from '../assessment/assessment-view.js';
import { Citations } from '../assessment/citations.js';
import { PartFields, SignedBy, SinceSigning } from '../assessment/signed-text.js';
import type { PlannedReturn } from '../case/planned-return.js';

/** The assessor's conclusion, with the person's account folded below it. Shows nothing to a reader who may not read the text. */
export default function SignedConclusion({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('assessment');
  const assessment = useFiledAssessment(planned).data;
  const readable = assessment?.signed?.parts.filter(({ status }) => status === 'readable') ?? [];
  const [conclusion, account] = ['conclusion', 'account'].map((wanted) => readable.find(({ kind }) => kind === wanted));
  if (assessment?.signed == null || conclusion === undefined) return null;
  return (
    <section aria-labelledby="signed-conclusion">
      <div className="case-card-head">
        <Title order={2} id="signed-conclusion">
          {t('conclusion')}
        </Title>
        <Anchor component={Link} href={assessmentPath(planned.caseRef)} size="sm">
          {t('read')}
        </Anchor>
      </div>
      <Stack gap="xs" maw={820}>
        <SignedBy signed={assessment.signed} />
        <SinceSigning planned={planned} assessment={assessment} />
        <PartFields part={conclusion} />
        {conclusion.citations.length > 0 && (
          <details className="folded">
            <summary>{t('citations')}</summary>
            <Citations citations={conclusion.citations} />
          </details>
        )}
        {account !== undefined && (
          <details className="folded">
            <summary>{t('part.account')}</summary>
            <PartFields part={account} />
          </details>
        )}
        <Text size="sm" c="dimmed">
          {t('conclusion.levels')}
        </Text>
      </Stack>
    </section>
  );
}
