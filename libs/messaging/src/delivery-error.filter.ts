import { Catch } from '@nestjs/common';
import type { ExceptionFilter, Type } from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/internal.js';
import { MetadataScanner, ModulesContainer } from '@nestjs/core';
import { throwError } from 'rxjs';
import type { Observable } from 'rxjs';

/** Passes the original error to the transport. Nest's own filter would turn it into "Internal server error" before it can be classified. */
@Catch()
export class DeliveryErrorFilter implements ExceptionFilter {
  catch(error: unknown): Observable<never> {
    return throwError(() => error);
  }
}

/** The metadata key of @EventPattern and @MessagePattern (PATTERN_METADATA, which @nestjs/microservices does not export). */
const PATTERN = 'microservices:pattern';

/**
 * Adds the filter to every message handler. It runs after the handler's and its class's own filters, and before the global ones, which are
 * for HTTP. Call this before the transport connects and registers the handlers.
 */
export function addDeliveryErrorFilters(modules: ModulesContainer): void {
  const scanner = new MetadataScanner();
  for (const { metatype } of [...modules.values()].flatMap((module) => [...module.controllers.values()])) {
    if (typeof metatype !== 'function') continue;
    const prototype = metatype.prototype as Record<string, unknown>;
    for (const name of scanner.getAllMethodNames(prototype)) {
      const handler = prototype[name];
      if (typeof handler === 'function' && Reflect.hasMetadata(PATTERN, handler)) addDeliveryErrorFilter(metatype as Type, handler);
    }
  }
}

function addDeliveryErrorFilter(controller: Type, handler: object): void {
  const filtersOf = (target: object): unknown[] => (Reflect.getMetadata(EXCEPTION_FILTERS_METADATA, target) as unknown[] | undefined) ?? [];
  const own = filtersOf(handler);
  if (own.some((filter) => filter instanceof DeliveryErrorFilter)) return;
  // Nest tries filters from last to first: the handler's, then the class's, then ours.
  Reflect.defineMetadata(EXCEPTION_FILTERS_METADATA, [new DeliveryErrorFilter(), ...filtersOf(controller), ...own], handler);
}
