import type { DynamicModule, Type } from '@nestjs/common';
import { METHOD_METADATA } from '@nestjs/common/constants.js';
import { ModulesContainer, NestFactory } from '@nestjs/core';
import { ALLOWED_ACT, IS_PUBLIC } from './access.decorators.js';
import { PlatformModule } from '@safeguard/platform';
import { POLICY } from './policy.js';

class DeclarationsRoot {}

/** Every HTTP handler of a module and of all it imports, with what it declares. Nothing is instantiated, so nothing connects. */
async function handlersOf(module: Type | DynamicModule): Promise<{ name: string; isDeclared: boolean }[]> {
  const root: DynamicModule = { module: DeclarationsRoot, imports: [PlatformModule, module] };
  const context = await NestFactory.createApplicationContext(root, { preview: true, logger: false, abortOnError: false });
  const controllers = [...context.get(ModulesContainer).values()].flatMap((each) => [...each.controllers.values()]);
  return controllers.flatMap(({ metatype }) => {
    if (typeof metatype !== 'function') return [];
    const prototype = metatype.prototype as Record<string, unknown>;
    return Object.getOwnPropertyNames(prototype).flatMap((method) => {
      const handler = prototype[method];
      if (method === 'constructor' || typeof handler !== 'function' || !Reflect.hasMetadata(METHOD_METADATA, handler)) return [];
      const act = Reflect.getMetadata(ALLOWED_ACT, handler) as string | undefined;
      const isPublic = Reflect.getMetadata(IS_PUBLIC, handler) === true;
      return [{ name: `${metatype.name}.${method}`, isDeclared: isPublic || (act !== undefined && Object.hasOwn(POLICY, act)) }];
    });
  });
}

/** Throws with the names of handlers that declare neither `@Allows` nor `@Public`. Every application's spec calls it. */
export async function assertEveryHandlerIsDeclared(module: Type | DynamicModule): Promise<void> {
  const handlers = await handlersOf(module);
  const undeclared = handlers.filter((handler) => !handler.isDeclared).map((handler) => handler.name);
  if (undeclared.length > 0) throw new Error(`handlers without @Allows or @Public: ${undeclared.join(', ')}`);
}
