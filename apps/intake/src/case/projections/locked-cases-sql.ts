import { listOfType } from './list-parameter.js';

/**
 * SQL for two CTEs: `locked` holds the cases with the references in $1, and `kept` those that are not erased. Cases are locked in id order
 * together with the write. The database re-evaluates approvals after the statement.
 */
export const LOCKED_CASES = `locked AS MATERIALIZED (
    SELECT return_id, case_ref, state FROM planned_return WHERE case_ref = ANY (${listOfType(1, 'uuid')}) ORDER BY return_id FOR UPDATE
  ), kept AS (
    -- Erasure deletes the details of support confirmations. A late message must not restore them.
    SELECT * FROM locked l WHERE l.state <> 'closed' OR (SELECT true FROM erasure e WHERE e.return_id = l.return_id AND e.part = 'file') IS NULL
  )`;
