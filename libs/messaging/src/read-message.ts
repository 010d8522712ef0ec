import { isUtf8 } from 'node:buffer';
import { conforms, declaredFields, isRecord } from '@safeguard/platform';
import type { Constructor } from '@safeguard/platform';
import { validateSync } from 'class-validator';
import type { ValidationError } from 'class-validator';

/**
 * Creates an instance with only the declared fields, so that a newer sender's additions do not reach a handler. Facts and evidence are not
 * copied.
 */
function instantiate<T extends object>(messageClass: new () => T, plain: Record<string, unknown>): T {
  const instance = new messageClass() as Record<string, unknown>;
  for (const { name, nested } of declaredFields(messageClass).values()) {
    const value = Object.hasOwn(plain, name) ? plain[name] : undefined;
    if (nested === undefined) instance[name] = value;
    else if (Array.isArray(value)) instance[name] = value.map((item: unknown) => (isRecord(item) ? instantiate(nested, item) : item));
    else instance[name] = isRecord(value) ? instantiate(nested, value) : value;
  }
  return instance as T;
}

function textsOf(errors: readonly ValidationError[], path = ''): string[] {
  return errors.flatMap((error) => [
    ...Object.values(error.constraints ?? {}).map((text) => (path === '' ? text : `${path}: ${text}`)),
    ...textsOf(error.children ?? [], `${path}${path === '' ? '' : '/'}${error.property}`),
  ]);
}

/** Describes every rule that the object violates. The slow full validator runs only after the fast check has failed. */
function violationsOf(messageClass: Constructor, object: object): string[] {
  if (conforms(messageClass, object)) return [];
  const texts = textsOf(validateSync(object, { forbidUnknownValues: true, validationError: { target: false, value: false } }));
  return texts.length > 0 ? texts : ['does not conform'];
}

/** Lists the fields of an outgoing object that its class does not declare, so that no unagreed data is sent. */
function undeclaredIn(messageClass: Constructor, object: object, path = ''): string[] {
  const fields = declaredFields(messageClass);
  const found: string[] = [];
  for (const name of Object.keys(object)) {
    const value = (object as Record<string, unknown>)[name];
    const field = fields.get(name);
    if (field === undefined) {
      if (value !== undefined) found.push(`${path}${name} is not declared`);
    } else if (field.nested !== undefined) {
      const members: unknown[] = Array.isArray(value) ? value : [value];
      for (const member of members) if (isRecord(member)) found.push(...undeclaredIn(field.nested, member, `${path}${name}/`));
    }
  }
  return found;
}

export type ReadResult<T> = { readonly data: T } | { readonly unreadable: string } | { readonly invalid: string };

/** Parses bytes into a validated instance of `messageClass`, or returns the reason for failure. */
export function readMessage<T extends object>(messageClass: new () => T, content: Buffer): ReadResult<T> {
  if (!isUtf8(content)) return { unreadable: 'the body is not UTF-8' };
  let plain: unknown;
  try {
    plain = JSON.parse(content.toString('utf8'));
  } catch {
    return { unreadable: 'the body is not JSON' };
  }
  if (!isRecord(plain)) return { unreadable: 'the body is not a JSON object' };
  const data = instantiate(messageClass, plain);
  try {
    const violations = violationsOf(messageClass, data);
    return violations.length === 0 ? { data } : { invalid: violations.slice(0, 10).join('; ') };
  } catch {
    // Reports the message as invalid. Throwing here would leave the whole batch neither handled nor dead-lettered.
    return { invalid: 'the body cannot be checked' };
  }
}

/** Serialises a valid message. An invalid one is the sender's bug and fails its transaction. */
export function writeMessage(messageClass: Constructor, message: object): Buffer {
  const undeclared = undeclaredIn(messageClass, message);
  if (undeclared.length > 0 || !conforms(messageClass, message)) {
    // Nested parts may be plain objects here, so the violations are described from the receiver's view.
    const violations = [...undeclared, ...violationsOf(messageClass, instantiate(messageClass, message as Record<string, unknown>))];
    throw new Error(`${messageClass.name} is not valid: ${violations.slice(0, 10).join('; ')}`);
  }
  return Buffer.from(JSON.stringify(message), 'utf8');
}
