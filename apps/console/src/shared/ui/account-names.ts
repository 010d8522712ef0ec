import { client } from '../api/client.js';
import { useMe } from '../app/person.js';
import { fetchedNames } from './fetched-names.js';

const useFetchedName = fetchedNames(async (user) => {
  const { data } = await client.GET('/api/accounts/names', { params: { query: { user } } });
  return new Map(data?.items.map((each) => [each.user, each.name]));
});

/** Labels an account that has no name, such as a machine's. A generated id is shortened to the part that people can compare. */
const labelOf = (user: string): string => user.replace(/.*\|/, '').replace(/^([\da-f]{8})-[\da-f-]{27}$/i, '#$1');

/** Returns the name of the person behind an account id. */
export function useAccountName(): (user: string) => string {
  const me = useMe();
  const fetched = useFetchedName();
  return (user) => {
    const name = user === me.userId ? me.name : user.includes('|') ? fetched(user) : null;
    return name === undefined ? '…' : name || labelOf(user);
  };
}
