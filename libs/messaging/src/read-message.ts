import { isUtf8 } from 'node:buffer';
import { conforms, declaredFields, isRecord } from '@safeguard/platform';
import type { Constructor } from '@safeguard/platform';
import { validateSync } from 'class-validator';
import type { ValidationError } from 'class-validator';

/** An instance with the declared fields only: what a newer sender added does not reach a handler. Facts and evidence are not copied. */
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

/** Every rule the object breaks, in words; empty when it conforms. The slow full validator speaks only when the fast one has refused. */
function breachesOf(messageClass: Constructor, object: object): string[] {
  if (conforms(messageClass, object)) return [];
  const texts = textsOf(validateSync(object, { forbidUnknownValues: true, validationError: { target: false, value: false } }));
  return texts.length > 0 ? texts : ['does not conform'];
}

/** Names that an outgoing object carries and its class does not declare: nothing leaves that nobody agreed to. */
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

/** Bytes to a checked instance of `messageClass`, or why not. */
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
    const breaches = breachesOf(messageClass, data);
    return breaches.length === 0 ? { data } : { invalid: breaches.slice(0, 10).join('; ') };
  } catch {
    // Thrown, it would leave the whole batch in hand, neither handled nor told of.
    return { invalid: 'the body cannot be checked' };
  }
}

/** The bytes of a message that its class allows. Anything else is a fault of the sender and stops its transaction. */
export function writeMessage(messageClass: Constructor, message: object): Buffer {
  const undeclared = undeclaredIn(messageClass, message);
  if (undeclared.length > 0 || !conforms(messageClass, message)) {
    // Nested parts may be plain objects here: the sentences come from the receiver's view of it.
    const breaches = [...undeclared, ...breachesOf(messageClass, instantiate(messageClass, message as Record<string, unknown>))];
    throw new Error(`${messageClass.name} is not valid: ${breaches.slice(0, 10).join('; ')}`);
  }
  return Buffer.from(JSON.stringify(message), 'utf8');
}
