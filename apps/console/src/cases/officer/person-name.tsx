import { Text } from '@mantine/core';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { isAuthority } from './worklist-filter.js';

/** The person's name for the header of a case. Only officers get it. It is read and logged like a name in the worklist. */
export function PersonName({ caseRef }: { readonly caseRef: string }) {
  const enabled = isAuthority(useMe().roles);
  const { data } = api.useQuery('get', '/api/returns', { params: { query: { q: caseRef, names: true } } }, { enabled, gcTime: 0 });
  const name = data?.items.find((item) => item.caseRef === caseRef)?.name;
  if (name === undefined || name === null) return null;
  return (
    <Text fz="h2" fw={500} lh="1.95rem" me="auto" miw={0} className="not-on-paper">
      <bdi>{name}</bdi>
    </Text>
  );
}
