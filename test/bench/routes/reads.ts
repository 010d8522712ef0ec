import type { Role } from '@safeguard/contracts';
import { DEMO_USERS, POLICY } from '@safeguard/identity';
import type { DemoUserName } from '@safeguard/identity';
import { OPERATIONS, sampleOf } from '../../security/operations.js';
import type { Operation } from '../../security/operations.js';
import { SIGN_IN_OPERATIONS } from './sign-in.js';
import { operationAt } from './timed-api.js';
import type { TimedApi } from './timed-api.js';

/** A call of a read operation that succeeds. */
export interface Read {
  readonly name: string;
  readonly user: DemoUserName;
  readonly path: string;
  readonly answer: string;
}

/** What the benchmark cannot find in earlier answers. */
export interface Given {
  /** Values to try, by the parameter's name. */
  readonly values: Readonly<Record<string, readonly string[]>>;
  /** Complete paths, which replace the search for their operations' parameters. */
  readonly paths: readonly string[];
}

const MAX_VALUES = 2;
/** The first data protection officer belongs to no authority, and so has no cases. */
const USERS = (Object.keys(DEMO_USERS) as DemoUserName[]).filter((user) => user !== 'dora.dpo');

/** The answer is an empty list, holds nothing else, or is a page without items. */
export const isEmpty = ({ answer }: Read): boolean => /^(\{"\w+":)?\[\]\}?$|^\{[^{]*"items":\[\]/.test(answer);

/** One user for each permitted role. The permission table names the usual role first. */
function usersFor({ act }: Operation): DemoUserName[] {
  if (act === undefined) return ['olga.officer'];
  return (Object.keys(POLICY[act].who) as Role[]).flatMap((role) => USERS.find((user) => DEMO_USERS[user].roles[0] === role) ?? []);
}

/** Finds values for the parameter that follows `parent`. It looks in earlier answers, those of the nearest paths first. */
function valuesAfter(parent: string, name: string, earlier: readonly Read[]): string[] {
  const field = RegExp(`"${name === 'id' ? '(?:id|\\w+Id)' : name}":"?([\\w.-]+)`, 'g');
  for (let prefix = parent; prefix.startsWith('/api/'); prefix = prefix.replace(/\/[^/]*$/, '')) {
    const answers = earlier.filter(({ path }) => path.startsWith(prefix)).map(({ answer }) => answer);
    const values = new Set([...answers.join().matchAll(field)].map(([, value = '']) => value).filter((value) => value !== 'null'));
    if (values.size > 0) return [...values].slice(0, MAX_VALUES);
  }
  return [];
}

function searchedPaths(path: string, { values }: Given, earlier: readonly Read[]): string[] {
  let paths = [''];
  for (const segment of path.split('/').slice(1)) {
    const [, name] = /^\{(\w+)\}$/.exec(segment) ?? [];
    paths = paths.flatMap((parent) =>
      (name === undefined ? [segment] : (values[name] ?? valuesAfter(parent, name, earlier))).map((value) => `${parent}/${value}`),
    );
  }
  return paths;
}

function pathsOf(operation: Operation, given: Given, earlier: readonly Read[]): string[] {
  const known = given.paths.filter((path) => operationAt('get', path) === operation.name);
  const paths = known.length > 0 ? known : searchedPaths(operation.path, given, earlier);
  const query = operation.parameters
    .filter((parameter) => parameter.in === 'query' && parameter.required === true)
    .map(({ name, schema = {} }): [string, string] => [name, given.values[name]?.[0] ?? String(sampleOf(schema, {}, name))]);
  return paths.map((each) => (query.length === 0 || each.includes('?') ? each : `${each}?${new URLSearchParams(query).toString()}`));
}

/** Finds the call with the longest answer for each read operation, and the reason for each operation that has no successful call. */
export async function findReads(api: TimedApi, given: Given): Promise<{ reads: Read[]; missed: Map<string, string> }> {
  const [earlier, reads, missed] = [[] as Read[], [] as Read[], new Map<string, string>()];
  const depth = ({ path }: Operation): number => 100 * path.split('{').length + path.split('/').length;
  const operations = OPERATIONS.filter(({ method, name }) => method === 'get' && !SIGN_IN_OPERATIONS.some((each) => each === name));
  for (const operation of operations.toSorted((a, b) => depth(a) - depth(b))) {
    const { name } = operation;
    let reason = 'no id found';
    const found: Read[] = [];
    for (const path of pathsOf(operation, given, earlier)) {
      for (const user of usersFor(operation)) {
        try {
          const read = { name, user, path, answer: await api.read(user, path) };
          found.push(read);
          if (!isEmpty(read)) break;
        } catch (error) {
          reason = (error as Error).message;
        }
      }
    }
    earlier.push(...found);
    const [longest] = found.sort((a, b) => b.answer.length - a.answer.length);
    if (longest === undefined) missed.set(name, reason);
    else reads.push(longest);
  }
  return { reads, missed };
}
