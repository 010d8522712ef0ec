import { randomUUID } from 'node:crypto';
import type pg from 'pg';
import { act, dayFromNow } from './case-file.js';
import { setGuardClock } from './database.js';
import type { CaseFile } from './case-file.js';

export interface JourneyOptions {
  readonly countries?: readonly string[];
  readonly region?: string;
  readonly lastDay?: string;
  readonly plannedAt?: string;
  readonly arrivesAt?: string;
}

/**
 * Writes the rows of a departure directly, as the service would. `clients` is called each time, so its connections may be set in
 * `beforeAll`.
 */
export function departureRows(clients: () => Readonly<Record<'acts' | 'outside', pg.Client>>) {
  const clockAt = (offset: string): Promise<unknown> => setGuardClock(clients().outside, offset);
  /** Noon on the first day of the baseline case's travel window. */
  const BOARDING = `${dayFromNow(21)}T12:00:00Z`;
  const hours = (n: number): string => new Date(Date.parse(BOARDING) + n * 3_600_000).toISOString();
  const boarding = (at = BOARDING): Promise<unknown> =>
    clients().outside.query(`UPDATE guard_clock SET "offset" = $1::timestamptz - clock_timestamp()`, [at]);

  /** Records a notification at the time when it was made, unless it is `typedLater`. */
  async function recordNotification(
    file: CaseFile,
    parties: readonly string[] = ['person'],
    given: { at?: string; understood?: boolean; typedLater?: boolean } = {},
  ): Promise<void> {
    const { rows } = await clients().outside.query<{ offset: string }>('SELECT "offset"::text FROM guard_clock');
    if (given.at !== undefined && !given.typedLater) await boarding(given.at);
    const actId = await act(clients().acts, file.returnId, 'notify');
    await clients().acts.query(
      `INSERT INTO notified (notified_id, return_id, decision_revision, attempt, told, told_at, language, understood, copy_handed_over, act_id)
     VALUES (gen_random_uuid(), $1, 1, 1, $2, coalesce($3::timestamptz, guard_now()), 'fr', $4, true, $5)`,
      [file.returnId, parties, given.at ?? null, given.understood ?? true, actId],
    );
    await clients().outside.query('UPDATE guard_clock SET "offset" = $1', [rows[0]!.offset]);
  }

  async function recheck(
    file: CaseFile,
    kinds: readonly string[] = ['consent', 'fitness', 'litigation', 'papers-and-plan'],
    given: { at?: string; outcome?: string; person?: string } = {},
    by = clients().acts,
  ): Promise<void> {
    for (const kind of kinds) {
      await by.query(
        `INSERT INTO recheck (recheck_id, return_id, kind, outcome, person_ref, checked_at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, $4, $5, $6)`,
        [
          file.returnId,
          kind,
          given.outcome ?? 'holds',
          given.person ?? null,
          given.at ?? hours(-20),
          await act(by, file.returnId, 'recheck'),
        ],
      );
    }
  }

  /** Adds a version of the journey of a case and its fellow travellers, or creates the journey if there is none. */
  async function travels({ returnId }: CaseFile, way: JourneyOptions = {}, alone = false): Promise<void> {
    const { rows } = await clients().outside.query<{ id: string; version: number }>(
      'SELECT journey_id AS id, max(version) AS version FROM journey_return WHERE return_id = $1 GROUP BY 1',
      [returnId],
    );
    const [{ id, version } = { id: randomUUID(), version: 0 }] = rows;
    await clients().acts.query(
      `INSERT INTO journey (journey_id, version, organisation, sealed, departs_at, arrives_at, recorded_by, recorded_at, countries, region, first_day, last_day)
     VALUES ($1, $2, 'authority-north', $3, $4, $5, 'olga.officer', $6, $7, $8, $9, $10)`,
      [
        ...[
          id,
          version + 1,
          Buffer.alloc(80, 1),
          BOARDING,
          way.arrivesAt ?? hours(6),
          way.plannedAt ?? hours(-80),
          way.countries ?? ['AT', 'NG'],
        ],
        ...[way.region ?? null, BOARDING.slice(0, 10), way.lastDay ?? BOARDING.slice(0, 10)],
      ],
    );
    await clients().acts.query(
      `INSERT INTO journey_return (journey_id, version, return_id, sealed_key, to_accept) SELECT $1, $2, p.return_id, $3, '{}' FROM planned_return p
      WHERE p.return_id = $4 OR (NOT $5 AND p.party_id = (SELECT q.party_id FROM planned_return q WHERE q.return_id = $4))`,
      [id, version + 1, Buffer.alloc(80, 1), returnId, alone],
    );
  }

  async function depart(file: CaseFile, approvalId: string, at = BOARDING): Promise<string> {
    const departureId = randomUUID();
    const { rowCount } = await clients().outside.query('SELECT FROM journey_return WHERE return_id = $1', [file.returnId]);
    if (rowCount === 0) await travels(file);
    await clients().acts.query(
      `INSERT INTO departure (departure_id, return_id, outside, revision, approval_id, journey_id, departed_at, recorded_at, act_id)
     VALUES ($1, $2, false, 1, $3, (SELECT journey_id FROM journey_return WHERE return_id = $2 LIMIT 1), $4, guard_now(), $5)`,
      [departureId, file.returnId, approvalId, at, await act(clients().acts, file.returnId, 'depart')],
    );
    await clients().acts.query(`UPDATE planned_return SET state = 'departed' WHERE return_id = $1`, [file.returnId]);
    return departureId;
  }

  return { BOARDING, hours, clockAt, boarding, told: recordNotification, recheck, travels, depart };
}
