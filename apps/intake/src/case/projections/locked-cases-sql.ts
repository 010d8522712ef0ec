import { listOfType } from './list-parameter.js';

/**
 * The cases of the references in $1, and those of them that are not erased. The lock comes with the write, in order of id; the database
 * settles approvals that fall after the statement.
 */
export const LOCKED = `locked AS MATERIALIZED (
    SELECT return_id, case_ref, state FROM planned_return WHERE case_ref = ANY (${listOfType(1, 'uuid')}) ORDER BY return_id FOR UPDATE
  ), kept AS (
    -- Who promised what, where and when, went with an erased person; what comes late does not bring it back.
    SELECT * FROM locked l WHERE l.state <> 'closed' OR (SELECT true FROM erasure e WHERE e.return_id = l.return_id AND e.part = 'file') IS NULL
  )`;
