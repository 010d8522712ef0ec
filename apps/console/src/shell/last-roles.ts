import type { Role } from '../shared/app/area.js';

// eslint-disable-next-line no-restricted-globals -- roles only, and only until the session ends
const storage = localStorage;
const KEY = 'roles';

/** Returns the roles of the session's last visit. They only predict the first screen: the server decides what the user may see. */
export const lastRoles = (): Role[] | undefined => storage.getItem(KEY)?.split(',') as Role[] | undefined;

export const rememberRoles = (roles: readonly Role[]): void => storage.setItem(KEY, roles.join());

export const forgetRoles = (): void => storage.removeItem(KEY);
