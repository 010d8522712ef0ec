import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import type { ErrorObject, ValidateFunction } from 'ajv';
import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';

export type Path = readonly (string | number)[];

export interface Fault {
  readonly path: Path;
  readonly cause: string;
}

/** Each line of the message reads `file:line: cause`. */
export class FaultyFile extends Error {
  override readonly name = 'FaultyFile';
}

export const shippedFile = (name: string): URL => new URL(`../../../mechanisms/${name}`, import.meta.url);

const validators = new Map<string, ValidateFunction>();

/** Schemas are compiled on first use, so that they do not slow the start of an installation without a mechanism. */
function validatorOf(schema: string): ValidateFunction {
  const validator =
    validators.get(schema) ??
    new Ajv({ allErrors: true, verbose: true, validateSchema: false }).compile(
      JSON.parse(readFileSync(shippedFile(schema), 'utf8')) as object,
    );
  validators.set(schema, validator);
  return validator;
}

function faultOf({ instancePath, keyword, params, message = 'is invalid', parentSchema, propertyName }: ErrorObject): Fault {
  const segments = instancePath.split('/').slice(1);
  const path = [
    ...segments.map((each) => each.replaceAll('~1', '/').replaceAll('~0', '~')),
    ...(propertyName === undefined ? [] : [propertyName]),
  ];
  const { description, properties = {} } = parentSchema as { description?: string; properties?: object };
  if (keyword === 'additionalProperties')
    return {
      path: [...path, String(params['additionalProperty'])],
      cause: `is not a known field; use ${Object.keys(properties).join(', ')}`,
    };
  if (keyword === 'required') return { path, cause: `lacks the field ${String(params['missingProperty'])}` };
  if (keyword === 'enum') return { path, cause: `must be one of ${(params['allowedValues'] as string[]).join(', ')}` };
  return { path, cause: description === undefined ? message : `must be ${description}` };
}

/** Returns the text offset of the deepest existing part of the path. */
function offsetOf(node: unknown, [segment, ...rest]: Path, found = 0): number {
  if (segment === undefined) return found;
  if (isSeq(node)) {
    const item = node.items[Number(segment)];
    return isNode(item) ? offsetOf(item, rest, item.range?.[0] ?? found) : found;
  }
  const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && String(key.value) === String(segment)) : undefined;
  return isScalar(pair?.key) ? offsetOf(pair.value, rest, pair.key.range?.[0] ?? found) : found;
}

export interface CheckedYaml<T> {
  readonly content: T;
  /** Throws `FaultyFile` if there is any fault. */
  readonly refuse: (faults: readonly Fault[]) => void;
}

/** Parses a YAML file and checks it against one of the shipped JSON schemas. */
export function checkedYaml<T>(file: string, text: string, schema: string): CheckedYaml<T> {
  const lines = new LineCounter();
  const document = parseDocument(text.replaceAll(/\r\n?/g, '\n'), { lineCounter: lines, prettyErrors: false });
  const fail = (found: readonly (readonly [offset: number, cause: string])[]): void => {
    const messages = found
      .toSorted(([a], [b]) => a - b)
      .map(([offset, cause]) => `${file}:${String(lines.linePos(offset).line)}: ${cause}`);
    if (messages.length > 0) throw new FaultyFile([...new Set(messages)].join('\n'));
  };
  const refuse = (faults: readonly Fault[]): void => {
    fail(faults.map(({ path, cause }) => [offsetOf(document.contents, path), `${path.join('.') || 'the file'} ${cause}`]));
  };
  // Reports only the first syntax error, because later errors mostly result from it.
  fail(document.errors.slice(0, 1).map(({ pos, message }) => [pos[0], message]));
  let content: unknown;
  try {
    content = document.toJS();
  } catch (error) {
    fail([[0, (error as Error).message]]);
  }
  const validate = validatorOf(schema);
  if (!validate(content)) refuse((validate.errors ?? []).filter(({ keyword }) => !['if', 'propertyNames'].includes(keyword)).map(faultOf));
  return { content: content as T, refuse };
}
