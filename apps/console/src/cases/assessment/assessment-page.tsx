import { Anchor } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { useCase } from '../case-page/case-frame.js';
import { WrittenAssessment } from './written-assessment.js';

export function Screen() {
  const { t } = useTranslation(['assessment', 'case-page']);
  const { caseRef = '' } = useParams();
  const found = useCase(caseRef);
  return (
    <Page title={t('title', { number: caseNumberOf(caseRef) })}>
      <Anchor component={Link} href={`/returns/${caseRef}`} w="fit-content" className="not-on-paper">
        {t('case-page:check.back')}
      </Anchor>
      <Loaded query={found}>{(planned) => <WrittenAssessment key={caseRef} planned={planned} />}</Loaded>
    </Page>
  );
}
