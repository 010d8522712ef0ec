export const ARRIVAL_CONDITIONS = ['safe', 'concern', 'not-met'] as const;
export type ArrivalCondition = (typeof ARRIVAL_CONDITIONS)[number];

/**
 * The conditions that raise an alarm. Reporting a safe arrival ends the missed-arrival alarm (T-10), so it needs a known user: a link may
 * be in the wrong hands.
 */
export const ALARM_CONDITIONS = ['concern', 'not-met'] as const satisfies readonly ArrivalCondition[];
export type AlarmCondition = (typeof ALARM_CONDITIONS)[number];
