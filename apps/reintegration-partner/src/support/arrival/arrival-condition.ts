export const ARRIVAL_CONDITIONS = ['safe', 'concern', 'not-met'] as const;
export type ArrivalCondition = (typeof ARRIVAL_CONDITIONS)[number];

/** What calls others. That all is well ends the alarm of T-10, so it takes somebody who is known: a link may be in the wrong hands. */
export const ALARMING = ['concern', 'not-met'] as const satisfies readonly ArrivalCondition[];
export type Alarming = (typeof ALARMING)[number];
