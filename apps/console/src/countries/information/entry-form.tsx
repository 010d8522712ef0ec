import { COUNTRY_TOPICS } from '@safeguard/vocabulary/country-information';
import { useTranslation } from 'react-i18next';
import { ApiForm } from '../../shared/form/api-form.js';
import { optionsOf, toFormValues, today } from '../../shared/form/fields.js';
import type { Field, FormValues, Option } from '../../shared/form/fields.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import type { Entry } from './entry-card.js';
import type { Found } from './found.js';
import { useSourceLabel } from './source-line.js';

const MAX_TEXT = 2_000;

interface Props {
  readonly country: string;
  /** The entry to edit. Without it, the form adds one. */
  readonly entry?: Entry | undefined;
  /** A passage to add to the entry's sources. */
  readonly passage?: Found;
  /** The first values of a new entry. `name` keeps its unsent input apart from that of other forms. */
  readonly proposal?: { readonly name: string; readonly text: string; readonly [field: string]: unknown };
  readonly onDone: () => void;
  readonly onCancel: () => void;
}

const hasPassage = ({ passageIds = [] }: FormValues): boolean => (passageIds as readonly string[]).length > 0;
const namesOutside = (values: FormValues): boolean => !hasPassage(values) || values['namesOutside'] === true;

function useFields(country: string, passages: readonly Option[], isEditing: boolean): Field[] {
  const { t } = useTranslation(['information', 'terms']);
  const outside = (name: 'publisher' | 'title' | 'publishedOn' | 'paragraph' | 'address' | 'withdrawnOn') => ({
    name: `outsideSource.${name}`,
    label: t(`field.${name}`),
    isAsked: namesOutside,
  });
  return [
    { name: 'topic', kind: 'select', label: t('field.topic'), options: optionsOf(COUNTRY_TOPICS, (topic) => t(`terms:topic.${topic}`)) },
    { name: 'text', kind: 'text', label: t('field.text'), hint: t('field.text-explained'), min: 20, max: MAX_TEXT },
    {
      name: 'region',
      kind: 'custom',
      label: t('field.region'),
      isOptional: true,
      render: (control) => <RegionSelect {...control} country={country} unknown={t('whole-country')} none="" />,
    },
    {
      name: 'kind',
      kind: 'choice',
      label: t('field.kind'),
      initial: 'evidence',
      options: optionsOf(['evidence', 'position'], (kind) => t(`kind.${kind}`)),
    },
    { name: 'passageIds', kind: 'choices', label: t('passages'), options: passages, isOptional: true, isAsked: () => passages.length > 0 },
    { name: 'namesOutside', kind: 'flag', label: t('field.outside'), isOptional: true, isAsked: hasPassage },
    { ...outside('publisher'), kind: 'line', max: 300 },
    { ...outside('title'), kind: 'line', max: 300 },
    { ...outside('publishedOn'), kind: 'day', max: today() },
    { ...outside('paragraph'), kind: 'line', max: 60 },
    { ...outside('address'), kind: 'line', max: 1_000, isOptional: true },
    { ...outside('withdrawnOn'), kind: 'day', isOptional: true, isAsked: (values) => isEditing && namesOutside(values) },
  ];
}

/** Adds or edits an entry of the brief. */
export function EntryForm({ country, entry, passage, proposal, onDone, onCancel }: Props) {
  const { t } = useTranslation('information');
  const labelOf = useSourceLabel();
  const quoted = (entry?.sources ?? []).flatMap((source) =>
    source.passageId === null ? [] : { value: source.passageId, label: labelOf(source) },
  );
  const passages =
    passage === undefined ? quoted : [...quoted.filter(({ value }) => value !== passage.id), { value: passage.id, label: passage.label }];
  const fields = useFields(country, passages, entry !== undefined);
  const initial = toFormValues(fields, {
    ...(entry ?? proposal ?? { text: passage?.text.slice(0, MAX_TEXT) }),
    passageIds: passages.map(({ value }) => value),
    namesOutside: entry?.outsideSource != null,
  });
  const toBody = (entered: Record<string, unknown>): object => ({ ...entered, namesOutside: undefined });
  const form = { fields, initial, toBody, onDone, onCancel, name: passage?.id ?? proposal?.name ?? 'entry' };
  return entry === undefined ? (
    <ApiForm {...form} method="post" path="/api/countries/{code}/brief" params={{ code: country }} title={t('entry.new')} />
  ) : (
    <ApiForm
      {...form}
      method="put"
      path="/api/countries/{code}/brief/{entryId}"
      params={{ code: country, entryId: entry.entryId }}
      revision={entry.revision}
      title={t('entry.editing')}
    />
  );
}
