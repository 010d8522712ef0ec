import { plainToInstance } from 'class-transformer';

type Constructor = new () => object;

/** Finds the class that `@Type` names, by transforming an empty part. */
export function nestedClassOf(declaring: Constructor, name: string): Constructor {
  const [part] = (plainToInstance(declaring, { [name]: [{}] }) as Record<string, [object]>)[name] ?? [{}];
  if (part.constructor === Object) throw new Error(`${declaring.name}.${name} is nested without @Type`);
  return part.constructor as Constructor;
}
