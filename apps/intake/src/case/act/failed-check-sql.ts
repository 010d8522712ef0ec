/** SQL condition on `act x`: a failed pre-departure check, or a notification that was not understood. */
export const IS_FAILED_CHECK = `(x.kind = 'recheck' AND x.payload @> '{"outcome": "fails"}' OR x.kind = 'notify' AND x.payload @> '{"understood": false}')`;
