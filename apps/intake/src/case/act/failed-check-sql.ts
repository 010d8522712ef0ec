/** Of `act x`, in SQL: a last look that failed, or the word that somebody had not understood. */
export const SAID_NO = `(x.kind = 'recheck' AND x.payload @> '{"outcome": "fails"}' OR x.kind = 'notify' AND x.payload @> '{"understood": false}')`;
