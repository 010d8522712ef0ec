import { List } from '@mantine/core';
import { citationOf } from '@safeguard/vocabulary/legal-sources';
import { api } from '../api/client.js';
import { useLawWords } from './law-words.js';
import { useSourceNotes } from './source-notes.js';

interface Props {
  readonly code: string;
  /** Shown until the rulebook has loaded, and for a safeguard that it does not list. */
  readonly abbreviated?: string | null;
  /** The time of the review, whose date decides which law applies. Defaults to today. */
  readonly asOf?: string | undefined;
  /** The State whose sources are added. Defaults to the State in the code of a national safeguard. */
  readonly state?: string | undefined;
}

/** A safeguard's legal sources, cited as in the decision document. */
export function Citations({ code, abbreviated, asOf, state = /^SG-([A-Z]{2})-/.exec(code)?.[1] }: Props) {
  const notesOn = useSourceNotes();
  const words = useLawWords();
  const query = { ...(asOf !== undefined && { on: asOf.slice(0, 10) }), ...(state !== undefined && { state }) };
  const rulebook = api.useQuery('get', '/api/rulebook', { params: { query } }, { staleTime: Infinity });
  const sources = rulebook.data?.safeguards.find((safeguard) => safeguard.code === code)?.sources;
  const cited = sources?.map((source) => ({
    citation: citationOf(words, source),
    notes: notesOn(source),
  }));
  return (
    <List size="sm" c="dimmed">
      {(cited ?? abbreviated?.split('; ').map((citation) => ({ citation, notes: '' })) ?? []).map(({ citation, notes }) => (
        <List.Item key={citation}>
          <bdi>{citation}</bdi>
          {notes}
        </List.Item>
      ))}
    </List>
  );
}
