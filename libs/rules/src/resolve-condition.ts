import type { Condition, Node } from './compile-condition.js';
import type { Reading } from './reading.js';

/** A group of services of which any one suffices, or the name of a deferred boolean. */
export type Need = readonly string[];
/** A list of alternatives, of which any one suffices (OR). Each alternative lists needs that must all be met (AND). */
export type Alternatives = readonly (readonly Need[])[];
export type Resolution = { readonly holds: boolean } | { readonly needs: Alternatives };

const same = (a: Need, b: Need): boolean => a.length === b.length && a.every((code, index) => code === b[index]);
const includes = (conjunction: readonly Need[], need: Need): boolean => conjunction.some((other) => same(other, need));
const textOf = (conjunction: readonly Need[]): string => conjunction.map((need) => need.join('|')).join('&');

/** Removes duplicate needs, and any alternative whose needs are a superset of another alternative's needs. */
function minimal(alternatives: Alternatives): Alternatives {
  const distinct = alternatives.map((conjunction) =>
    conjunction
      .filter((need, index) => conjunction.findIndex((other) => same(other, need)) === index)
      .sort((a, b) => (a.join() < b.join() ? -1 : 1)),
  );
  return distinct
    .filter(
      (conjunction, index) =>
        !distinct.some(
          (other, at) =>
            at !== index && other.every((need) => includes(conjunction, need)) && (other.length < conjunction.length || at < index),
        ),
    )
    .sort((a, b) => (textOf(a) < textOf(b) ? -1 : 1));
}

function resolveNode(node: Node, reading: Reading): boolean | Alternatives {
  switch (node.op) {
    case 'constant':
      return node.value;
    case 'atom':
      if (node.kind === 'service') return [[node.group ?? []]];
      return node.kind === 'deferred' ? [[[node.subject]]] : node.test(reading);
    case 'and': {
      let left: Alternatives = [[]];
      for (const operand of node.operands) {
        const right = resolveNode(operand, reading);
        if (right === false) return false;
        if (right !== true) left = left.flatMap((conjunction) => right.map((other) => [...conjunction, ...other]));
      }
      return left.length === 1 && left[0]?.length === 0 ? true : left;
    }
    case 'or': {
      const open: (readonly Need[])[] = [];
      for (const operand of node.operands) {
        const part = resolveNode(operand, reading);
        if (part === true) return true;
        if (part !== false) open.push(...part);
      }
      return open.length === 0 ? false : open;
    }
    default:
      return node satisfies never;
  }
}

/** Evaluates everything except which services are confirmed. What remains is the smallest "or of ands" of service groups. */
export function resolve(condition: Condition, reading: Reading): Resolution {
  const result = resolveNode(condition.root, reading);
  return typeof result === 'boolean' ? { holds: result } : { needs: minimal(result) };
}

function alternativesOf(node: Node): number {
  if (node.op === 'constant') return 0;
  if (node.op === 'atom') return node.kind === 'service' || node.kind === 'deferred' ? 1 : 0;
  const counts = node.operands.map(alternativesOf).filter((count) => count > 0);
  return counts.length === 0 ? 0 : counts.reduce((all, count) => (node.op === 'and' ? all * count : all + count));
}

/** Returns the maximum number of alternatives that `resolve` can produce. Each further "or" of services within an "and" multiplies them. */
export const maxAlternatives = (condition: Condition): number => alternativesOf(condition.root);
