/** Services that take messages: each has queues and dead letters of its own. */
export const SERVICES = ['intake', 'country-risk', 'reintegration-partner', 'notification'] as const;
export type Service = (typeof SERVICES)[number];

export const isService = (name: string | undefined): name is Service => SERVICES.some((known) => known === name);
