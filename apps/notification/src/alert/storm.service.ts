import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { NotificationConfig } from '../notification.config.js';
import type { AlertWrite } from './alert-write.js';
import { restartStormCounts, countRaised, growGroups, insertGroups, joinGroups, leaveGroups } from './storm.queries.js';
import type { StormCount } from './storm.queries.js';

/** A storm ends when no alert of its kind is raised for this long. */
const QUIET_MS = 10 * 60_000;
/** Older alerts of the same kind do not belong to the current storm. */
const STORM_WINDOW_MS = 60 * 60_000;

export const quietSince = (at: Date): Date => new Date(at.getTime() - QUIET_MS);

/** `groupId` is the group that the alert was raised into. */
export type NewAlert = AlertWrite & { readonly groupId: string | null; readonly version: number; readonly count: number };

interface StormKind extends StormCount {
  readonly alerts: readonly NewAlert[];
  /** The group's version after these alerts were added. */
  readonly version: number;
}

export interface GroupedAlerts {
  /** Alerts that are announced individually. */
  readonly single: readonly NewAlert[];
  /** `formed` holds the new groups, and `grown` the existing groups that gained members. */
  readonly formed: readonly NewAlert[];
  readonly grown: readonly NewAlert[];
}

/**
 * Groups many alerts of one kind that are raised within minutes (a storm) into one alert. For example, a country closes and two hundred
 * returns stop.
 */
@Injectable()
export class StormService {
  constructor(private readonly config: NotificationConfig) {}

  async group(tx: Tx, raised: readonly NewAlert[], at: Date): Promise<GroupedAlerts> {
    const kinds = await this.count(tx, raised, at);
    const storms = kinds.filter((kind) => kind.groupId !== null || kind.count >= this.config.NOTIFICATION_STORM_SIZE);
    const groups = storms.flatMap((kind) => {
      const like = kind.alerts[0];
      return like === undefined ? [] : [{ ...kind, like, isNew: kind.groupId === null, groupId: kind.groupId ?? newId() }];
    });
    const added = groups.filter((group) => group.isNew).map(({ groupId, stormKey, like }) => ({ groupId, stormKey, like: like.alertId }));
    await insertGroups(tx, added, at);
    // Alerts raised before the group was formed, or concurrently, join it now.
    const joining = groups.filter(({ groupId, alerts }) => alerts.some((alert) => alert.groupId !== groupId));
    const joined = await joinGroups(
      tx,
      joining.map(({ groupId, stormKey }) => ({ groupId, stormKey })),
      new Date(at.getTime() - STORM_WINDOW_MS),
      joining.flatMap(({ alerts }) => alerts.map(({ alertId }) => alertId)),
    );
    const heads = groups.map(({ groupId, like, isNew, version }) => {
      const now = joined.find((each) => each.groupId === groupId) ?? { version, count: 1 };
      const own = { alertId: groupId, caseRef: null, dueAt: null, raisedAt: at.toISOString() };
      return { isNew, head: { ...like, ...own, version: now.version, count: now.count } };
    });
    const grouped = new Set(storms.flatMap((kind) => kind.alerts));
    return {
      single: raised.filter((alert) => !grouped.has(alert)),
      formed: heads.filter(({ isNew }) => isNew).map(({ head }) => head),
      grown: heads.filter(({ isNew }) => !isNew).map(({ head }) => head),
    };
  }

  /** An acknowledged or closed group takes no more members, so later alerts start a new count. */
  private async count(tx: Tx, raised: readonly NewAlert[], at: Date): Promise<StormKind[]> {
    const byKey = new Map<string, NewAlert[]>();
    for (const alert of raised) byKey.set(alert.stormKey, [...(byKey.get(alert.stormKey) ?? []), alert]);
    const counts = await countRaised(
      tx,
      [...byKey].map(([stormKey, alerts]) => ({ stormKey, count: alerts.length })),
      at,
      quietSince(at),
    );
    const known = counts.flatMap(({ stormKey, groupId }) =>
      groupId === null ? [] : [{ groupId, acknowledgeBy: earliest(byKey.get(stormKey) ?? []) }],
    );
    const newAlertIds = raised.map(({ alertId }) => alertId);
    const open = new Map((await growGroups(tx, known, newAlertIds)).map(({ groupId, version }) => [groupId, version]));
    const kinds = counts.map(({ stormKey, count, groupId }) => {
      const alerts = byKey.get(stormKey) ?? [];
      const version = open.get(groupId ?? '');
      const isOver = groupId !== null && version === undefined;
      return { stormKey, alerts, isOver, count: isOver ? alerts.length : count, groupId: isOver ? null : groupId, version: version ?? 1 };
    });
    await leaveGroups(
      tx,
      kinds.flatMap(({ alerts, groupId }) => alerts.filter((alert) => alert.groupId !== null && alert.groupId !== groupId)),
    );
    await restartStormCounts(
      tx,
      kinds.filter((kind) => kind.isOver).map(({ stormKey, count }) => ({ stormKey, count })),
    );
    return kinds;
  }
}

const earliest = (alerts: readonly NewAlert[]): Date | null =>
  alerts.reduce<Date | null>((first, { acknowledgeBy: by }) => (first === null || (by !== null && by < first) ? by : first), null);
