import { Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { Caution } from '../../shared/ui/notes.js';
import { TextList } from '../../shared/ui/text-list.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { isWithin, movedTo } from './other-days.js';
import { useRequestOf } from './request-of.js';

type Note = components['schemas']['AuthorityNoteDto'];
type Answer = components['schemas']['NoteAnswerDto']['answer'];

const proposedBy = ({ coversFrom, coversTo }: Note) => ({ from: coversFrom ?? '', until: coversTo ?? '' });

const isForFewer = ({ persons: taken }: Note, { persons }: PlannedReturn): boolean => taken !== null && taken < persons.length;

/** Returns the replies that are possible now. A return is never moved to past dates, or for a partner that cannot take every traveller. */
function answersTo(note: Note, planned: PlannedReturn): readonly Answer[] {
  const isOpen = note.state === 'open';
  if (note.kind === 'question') return isOpen ? ['yes', 'no', 'not-known'] : [];
  // An accepted proposal stays open until the return's dates have been moved, because only then does it become a confirmation.
  const isWaiting = isOpen || (note.state === 'accepted' && !isWithin(planned.travelWindow, proposedBy(note)));
  const isPast = proposedBy(note).until < new Date().toISOString().slice(0, 10);
  return [
    ...(isWaiting && !isPast && !isForFewer(note, planned) ? (['accepted'] as const) : []),
    ...(isOpen ? (['refused'] as const) : []),
  ];
}

interface NoteProps {
  readonly planned: PlannedReturn;
  readonly requestId: string;
  readonly note: Note;
  readonly onDone: () => void;
}

function NoteItem({ planned, requestId, note, onDone }: NoteProps) {
  const { t } = useTranslation(['support', 'terms']);
  const format = useFormat();
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const answer = api.useMutation('post', '/api/support-requests/{id}/notes/{noteId}/answer');
  const { caseRef, revision, travelWindow } = planned;
  const proposed = proposedBy(note);
  const sentences =
    note.question === null
      ? [t('notes.other-dates', { from: format.day(proposed.from), until: format.day(proposed.until) })]
      : [t(`terms:question.${note.question}` as 'terms:question.funding')];
  if (isForFewer(note, planned)) sentences.push(t('notes.fewer', { count: note.persons ?? 0 }));
  const reply = async (choice: Answer): Promise<void> => {
    // Moves the dates first, so that the partner receives the acceptance only after they have changed.
    if (choice === 'accepted' && !isWithin(travelWindow, proposed)) {
      const params = { path: { caseRef }, version: revision };
      await revise.mutateAsync({ params, body: { travelWindow: movedTo(travelWindow, proposed) } });
    }
    if (note.state === 'open')
      await answer.mutateAsync({ params: { path: { id: requestId, noteId: note.noteId } }, body: { answer: choice } });
    onDone();
  };
  const error = revise.error ?? answer.error;
  return (
    <Paper component="li" withBorder p="sm">
      <Text>{sentences.join(' ')}</Text>
      <Group gap="xs" mt="xs">
        {answersTo(note, planned).map((choice) => (
          <Button
            key={choice}
            size="xs"
            variant="default"
            loading={revise.isPending || answer.isPending}
            aria-label={`${sentences.join(' ')} ${t(`notes.${choice}`)}`}
            onClick={() => void reply(choice).catch(() => undefined)} // The error is shown below.
          >
            {t(`notes.${choice}`)}
          </Button>
        ))}
      </Group>
      {error !== null && <ProblemNotice error={error} isWrite />}
    </Paper>
  );
}

/** Lists the questions and counter-proposals of partners. A partner confirms nothing until its note is answered. */
export default function PartnerNotes({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['support', 'terms']);
  const { requestId, error } = useRequestOf(planned.caseRef);
  const notes = api.useQuery(
    'get',
    '/api/support-requests/{id}/notes',
    { params: { path: { id: requestId ?? '' } } },
    { enabled: requestId !== undefined },
  );
  const open = (notes.data?.items ?? []).filter((note) => answersTo(note, planned).length > 0);
  // Shows the error, because an empty section would suggest that there are no questions.
  if (error !== null || notes.error !== null) return <ProblemNotice error={error ?? notes.error} />;
  if (requestId === undefined || notes.data === undefined) return null;
  const { conditions } = notes.data;
  return (
    <>
      {conditions.length > 0 && (
        <Caution title={t('conditions')}>
          <TextList items={conditions.map((condition) => t(`terms:condition.${condition}`))} />
        </Caution>
      )}
      {open.length > 0 && (
        <section aria-labelledby="notes">
          <Title order={3} size="sm" id="notes" mb="xs">
            {t('notes.title')}
          </Title>
          <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
            {open.map((note) => (
              <NoteItem key={note.noteId} planned={planned} requestId={requestId} note={note} onDone={() => void notes.refetch()} />
            ))}
          </Stack>
        </section>
      )}
    </>
  );
}
