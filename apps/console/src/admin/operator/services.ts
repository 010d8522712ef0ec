/** The services that consume messages. Each has its own queues and dead letters. */
export const SERVICES = ['intake', 'country-risk', 'reintegration-partner', 'notification'] as const;
export type Service = (typeof SERVICES)[number];

export const isService = (name: string | undefined): name is Service => SERVICES.some((known) => known === name);
