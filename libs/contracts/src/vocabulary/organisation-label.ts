/** Labels an organisation that has no recorded name, by writing its id as words. */
export const organisationLabel = (id: string): string => id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' ');
