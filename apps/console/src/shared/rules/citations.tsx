import { List } from '@mantine/core';
import { api } from '../api/client.js';
import { useSourceNotes } from './source-notes.js';

interface Props {
  readonly code: string;
  /** Shown until the rulebook has loaded, and for a safeguard that it does not list. */
  readonly abbreviated?: string | null;
  /** The time of the review, whose day decides which law applies. Default: today. */
  readonly asOf?: string | undefined;
}

/** A safeguard's legal sources under their full titles. */
export function Citations({ code, abbreviated, asOf }: Props) {
  const notesOn = useSourceNotes();
  const query = asOf === undefined ? {} : { on: asOf.slice(0, 10) };
  const rulebook = api.useQuery('get', '/api/rulebook', { params: { query } }, { staleTime: Infinity });
  const sources = rulebook.data?.safeguards.find((safeguard) => safeguard.code === code)?.sources;
  const cited = sources?.map((source) => ({
    citation: source.article === undefined ? source.title : `${source.title} [${source.article}]`,
    notes: notesOn(source),
  }));
  return (
    <List size="sm" c="dimmed">
      {(cited ?? abbreviated?.split('; ').map((citation) => ({ citation, notes: '' })) ?? []).map(({ citation, notes }) => (
        <List.Item key={citation}>
          <bdi lang="en">{citation}</bdi>
          {notes}
        </List.Item>
      ))}
    </List>
  );
}
