import { caseNumberOf } from '@safeguard/contracts';
import type { Impact } from './impact.js';

const number = (count: number): string => String(count).padStart(8);

/** The impact in plain words, for whoever decides to put a rulebook in force. */
export function describeImpact({ inForce, candidate, open, changedResults, safeguards, levels, returns, next }: Impact): string {
  if (inForce === candidate) return `${candidate} is in force: nothing would change`;
  const head = `${String(open)} open returns, ${String(changedResults)} of them with a different result`;
  if (changedResults === 0) return head;
  const table = safeguards.map((one) => `${one.code.padEnd(10)}${number(one.gained)}${number(one.lost)}${number(one.changed)}`);
  const turns = Object.entries(levels).map(([turn, count]) => `${turn.padEnd(24)}${number(count)}`);
  const named = returns.map(({ caseRef, gained, lost, changed, level }) => {
    const parts = { gains: gained, loses: lost, changes: changed, level: level === null ? [] : [`${level.from} → ${level.to}`] };
    const said = Object.entries(parts).flatMap(([what, codes]) => (codes.length === 0 ? [] : [`${what} ${codes.join(', ')}`]));
    return `${caseRef}  ${caseNumberOf(caseRef)}  ${said.join('; ') || 'changes only a satisfied safeguard or a partial risk level'}`;
  });
  return [
    `${head}. Any approval among those will be suspended.`,
    '',
    `${'safeguard'.padEnd(10)}${'gained'.padStart(8)}${'lost'.padStart(8)}${'changed'.padStart(8)}`,
    ...table,
    ...(turns.length === 0 ? [] : ['', 'overall level', ...turns]),
    ...(named.length === 0 ? [] : ['', ...named]),
    ...(next === null ? [] : [`more: --after ${next}`]),
  ].join('\n');
}
