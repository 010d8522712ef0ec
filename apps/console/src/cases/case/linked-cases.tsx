import { Anchor, List, NativeSelect, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useMe } from '../../shared/app/person.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { FINISHED_STATES } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';

const MatchNotice = lazy(() => import('../matches/match-notice.js'));

type LinkedCaseAnswer = Omit<components['schemas']['NamedFileDto'], 'fileRef'>;
const OUTCOMES = ['open', 'refused', 'suspended'] as const satisfies readonly LinkedCaseAnswer['outcome'][];

/**
 * Lets a senior officer state the status of each linked case, so that the person cannot travel on this case while a linked case forbids it.
 */
function LinkedCaseReview({ planned }: { readonly planned: PlannedReturn }) {
  const { caseRef, revision, state, relatedFiles, halts, haltsForOthers } = planned;
  const { t } = useTranslation(['case', 'officer']);
  const organisationName = useOrganisationName();
  const isReviewer = useMe().may('return.review-earlier-files');
  const mayReview = isReviewer && !haltsForOthers.includes('same-person');
  const [answers, setAnswers] = useState<Readonly<Record<string, LinkedCaseAnswer>>>({});
  const [hasFurther, setHasFurther] = useState(false);
  const waiting = relatedFiles.filter(({ named }) => !named);
  // Show the form even with no cases to list: if the linked case that caused the hold has ended, a review is still needed to release this
  // return.
  if (waiting.length === 0 && (FINISHED_STATES.has(state) || !halts.includes('same-person'))) return null;
  // Each answer carries the questions that were open when it was given, so it does not cover any that arrive later. Only the listed cases
  // are sent, because adding earlier rounds could exceed the request's limit.
  const files = relatedFiles.flatMap(({ fileRef }) => (answers[fileRef] === undefined ? [] : [{ fileRef, ...answers[fileRef] }]));
  return (
    <TitledSection id="earlier-files" title={t('earlier.title')}>
      <Text mb="xs">{t(mayReview && waiting.length > 0 ? 'earlier.explained' : 'earlier.waits')}</Text>
      {mayReview && waiting.length > 0 && (
        <>
          <Text mb="xs">{t('earlier.left-behind', { where: t('facts.open') })}</Text>
          <Text mb="xs">{t('earlier.parted')}</Text>
          <Text mb="xs">{t('earlier.stood-by')}</Text>
        </>
      )}
      <Stack>
        <List spacing="xs">
          {(waiting.length > 0 ? waiting : relatedFiles).map(({ fileRef, authority, caseRef: other, named, questions }) => (
            <List.Item key={fileRef}>
              {other === null ? (
                <Text>{t('earlier.file', { authority: organisationName(authority) })}</Text>
              ) : (
                <Anchor component={Link} href={`/returns/${other}`}>
                  {t('officer:case.title', { reference: caseNumberOf(other) })}
                </Anchor>
              )}
              {mayReview && !named && (
                <NativeSelect
                  label={t('earlier.outcome')}
                  required
                  error={answers[fileRef] !== undefined && answers[fileRef].questions !== questions && t('earlier.changed')}
                  value={answers[fileRef]?.questions === questions ? answers[fileRef].outcome : ''}
                  data={[{ value: '', label: '' }, ...OUTCOMES.map((value) => ({ value, label: t(`earlier.${value}`) }))]}
                  onChange={({ currentTarget: { value } }) =>
                    setAnswers({ ...answers, [fileRef]: { outcome: value as LinkedCaseAnswer['outcome'], questions } })
                  }
                />
              )}
            </List.Item>
          ))}
        </List>
        {hasFurther && <Text role="status">{t('earlier.further')}</Text>}
        {isReviewer && !mayReview && <Text>{t('stop.end-by-another')}</Text>}
        {mayReview && (
          <ApiForm
            path="/api/returns/{caseRef}/earlier-files/review"
            params={{ caseRef }}
            fields={reasonsField('reasons', t('stop.end-why'))}
            submit={t('earlier.do')}
            revision={revision}
            fixed={{ files }}
            onDone={({ furtherFiles }) => setHasFurther(furtherFiles)}
          />
        )}
      </Stack>
    </TitledSection>
  );
}

/** Shows other cases that may concern the same people: first the identity match, then the review that ends the hold. */
export function LinkedCases({ planned }: { readonly planned: PlannedReturn }) {
  return (
    <>
      {planned.relatedFiles.length > 0 && (
        <Suspense>
          <MatchNotice caseRef={planned.caseRef} />
        </Suspense>
      )}
      <LinkedCaseReview planned={planned} />
    </>
  );
}
