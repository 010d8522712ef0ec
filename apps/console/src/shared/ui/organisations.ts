import { useMe } from '../app/person.js';

/** What people call an organisation; one that nobody named is called by its id. */
export function useOrganisations(): (organisation: string) => string {
  const { organisationNames } = useMe();
  return (organisation) => organisationNames[organisation] ?? organisation;
}
