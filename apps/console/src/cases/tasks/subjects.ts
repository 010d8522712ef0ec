import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { comma } from '../../shared/ui/format.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { travellersOf, useTravellerLabel } from '../travellers/who-travels.js';
import type { Question } from './tasks.js';

interface Named {
  readonly names?: readonly { readonly given?: string; readonly family?: string; readonly full?: string }[];
}

/** Says whom a question concerns, where several people travel. Only then are their names fetched, which is logged. */
export function useSubjects(planned: PlannedReturn): (question: Pick<Question, 'about' | 'personRef'>) => string | undefined {
  const { t } = useTranslation('tasks');
  const everybody = travellersOf(planned);
  const travellerLabel = useTravellerLabel(everybody);
  const params = { path: { caseRef: planned.caseRef }, query: { purpose: 'safeguard-review' } } as const;
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/identity', { params }, { enabled: everybody.length > 1, gcTime: 0 });
  const nameOf = (person: (typeof everybody)[number]): string => {
    const identity = data?.persons.find(({ personRef }) => personRef === person.personRef)?.['identity'] as Named | null | undefined;
    const { given = '', family = '', full = `${given} ${family}`.trim() } = identity?.names?.[0] ?? {};
    return full === '' ? travellerLabel(person) : `\u2068${full}\u2069`;
  };
  return ({ about, personRef }) => {
    if (everybody.length < 2) return undefined;
    if (about === 'everybody') return t('about.everybody', { names: everybody.map(nameOf).join(comma()) });
    const person = everybody.find((each) => (personRef === null ? each.role === 'principal' : each.personRef === personRef));
    return person && t('about.person', { name: nameOf(person) });
  };
}
