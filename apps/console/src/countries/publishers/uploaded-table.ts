import { keepPreviousData } from '@tanstack/react-query';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useDraft } from '../../shared/ui/form-state.js';

export type Table = components['schemas']['UploadedTableView'];
export type Layout = Partial<Table['layout']>;
type EditionBody = components['schemas']['PublisherEditionDto'];

/** Used in place of a country code to exclude a name's rows from the import. */
export const LEAVE_OUT = '-';

interface Draft {
  readonly upload?: { readonly uploadId: string; readonly fileName: string };
  /** What the analyst chose; the server detects the rest. */
  readonly layout: Layout;
  readonly names: readonly (readonly [name: string, choice: string])[];
  readonly edition: string;
  readonly referenceEnd: string;
}
const EMPTY: Draft = { layout: {}, names: [], edition: '', referenceEnd: '' };

/**
 * A file, the choices made about it, and the table that the server finds with them. Shared by a new publisher and a later edition.
 * @param isSent the server deletes the upload once it has read the figures, so the table is not fetched again
 */
export function useUploadedTable(publisherId: string | undefined, isSent: boolean) {
  const [draft, saveDraft, forget] = useDraft(`publisher file ${publisherId ?? ''}`, EMPTY);
  const { upload, layout, edition, referenceEnd } = draft;
  const query = api.useQuery(
    'get',
    '/api/publishers/uploads/{uploadId}',
    { params: { path: { uploadId: upload?.uploadId ?? '' }, query: { ...layout, ...(publisherId === undefined ? {} : { publisherId }) } } },
    { enabled: upload !== undefined && !isSent, staleTime: Infinity, placeholderData: keepPreviousData },
  );
  const table = upload === undefined ? undefined : query.data;
  const decided = new Map(draft.names);
  const choiceOf = ({ name, previous }: Table['unresolved'][number]): string =>
    decided.get(name) ?? (previous === undefined ? '' : (previous ?? LEAVE_OUT));
  /** Undefined until a value column is chosen. */
  const body = (): EditionBody | undefined => {
    if (upload === undefined || table?.layout.valueColumn === undefined || query.isPlaceholderData) return undefined;
    return {
      uploadId: upload.uploadId,
      layout: { ...table.layout, valueColumn: table.layout.valueColumn },
      names: table.unresolved.map((one) => ({ name: one.name, country: choiceOf(one) === LEAVE_OUT ? null : choiceOf(one) })),
      edition,
      ...(table.layout.yearColumn === undefined ? { referenceEnd } : {}),
    };
  };
  const change = (part: Partial<Draft>): void => saveDraft({ ...draft, ...part });
  return { draft, change, forget, query, table, choiceOf, body };
}
export type UploadedTable = ReturnType<typeof useUploadedTable>;
