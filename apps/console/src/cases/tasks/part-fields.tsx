import { Box, Paper, Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { comma } from '../../shared/ui/format.js';
import { useTitles } from '../../shared/ui/titles.js';
import { FromReferral } from '../case/from-referral.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { DocumentFields } from './document-fields.js';
import { QuestionField } from './question-field.js';
import type { useSubjects } from './subjects.js';
import { keyOf } from './task-entries.js';
import type { Entries, EntryReader } from './task-entries.js';
import type { Part, Task } from './tasks.js';

interface Props {
  readonly caseRef: string;
  readonly fromReferral: PlannedReturn['fromReferral'];
  readonly task: Task;
  readonly part: Part;
  readonly entries: Entries;
  readonly reader: EntryReader;
  readonly error: unknown;
  readonly subjectOf: ReturnType<typeof useSubjects>;
  readonly keep: (entries: Entries) => void;
  readonly children?: ReactNode;
}

/** One document of a task with the findings that it contains. */
export function PartFields({ caseRef, fromReferral, task, part, entries, reader, error, subjectOf, keep, children }: Props) {
  const { t } = useTranslation('tasks');
  const { nameOf, whoOf } = useFacts();
  const titleOf = useTitles();
  const { id, questions, document } = part;
  const [title = t(`part.${id}`, { defaultValue: id }), ...alsoCovers] = document?.records.map(({ kind }) => nameOf(kind)) ?? [];
  const isFiled = reader.isFiled(part);
  const entry = reader.documentOf(part);
  const isRequired = isFiled || ((document === null || document.optional) && reader.changesIn(part).length > 0);
  const position = task.parts.filter(reader.isFiled).indexOf(part);
  return (
    <Paper component="section" aria-labelledby={`part-${id}`} withBorder p="md">
      <Stack gap="lg">
        <div>
          <Title order={2} size="h3" id={`part-${id}`}>
            {title}
          </Title>
          {document !== null && (
            <Text size="sm" c="dimmed">
              {t('owner', { who: whoOf(document.issuers[0] ?? '') })}
              {alsoCovers.length > 0 && ` · ${t('document.covers', { kinds: alsoCovers.join(comma()) })}`}
              {document.safeguards.length > 0 &&
                ` · ${t('document.needed-for', { safeguards: document.safeguards.map((code) => titleOf(code)).join(comma()) })}`}
            </Text>
          )}
        </div>
        {questions.filter(reader.isShown).map((question) => (
          <Box
            key={keyOf(question.id, question.personRef)}
            component="fieldset"
            // The referral keeps a risk that it reported. A list can still grow.
            disabled={question.type === 'choice' && fromReferral?.kept.includes(question.id)}
            m={0}
            p={0}
            bd={0}
            miw={0}
          >
            <QuestionField
              caseRef={caseRef}
              question={question}
              subject={subjectOf(question)}
              isRequired={isRequired && !question.optional}
              error={error}
              valueOf={reader.valueOf}
              answer={(answers) => keep({ ...entries, answers: { ...entries.answers, ...answers } })}
            />
            {fromReferral?.facts.includes(question.id) === true && <FromReferral />}
          </Box>
        ))}
        {children}
        {document !== null && (
          <DocumentFields
            document={document}
            entry={entry}
            isFiled={isFiled}
            hasQuestions={questions.length > 0}
            destination={reader.valueOf('destinationCountry')}
            notBefore={reader.valueOf('consentStatus') === 'given' ? (task.notBefore ?? undefined) : undefined}
            errorOf={(field) => fieldError(error, `#/documents/${String(position)}/${field}`)}
            change={(fields) => keep({ ...entries, documents: { ...entries.documents, [id]: { ...entry, ...fields } } })}
          />
        )}
      </Stack>
    </Paper>
  );
}
