import { Body, Controller, Put, UseInterceptors } from '@nestjs/common';
import type { NestInterceptor } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, CaseRef } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import { map } from 'rxjs';
import { ExternalReferenceDto } from './external-reference.dto.js';
import { ExternalReferenceService } from './external-reference.service.js';

/**
 * Echoes the request body, also on a retry. If the response were stored with the idempotency key, the number would outlast an erasure by
 * days.
 */
const ECHO_REQUEST_BODY: NestInterceptor = {
  intercept: (context, next) => next.handle().pipe(map(() => context.switchToHttp().getRequest<{ readonly body: unknown }>().body)),
};

@Controller('api/returns/:caseRef/external-references')
export class ExternalReferenceController {
  constructor(private readonly references: ExternalReferenceService) {}

  /** Adds one of the authority's file numbers to a case or draft. */
  @Put()
  @Allows('return.register')
  @Idempotent()
  // This decorator comes after `@Idempotent()`, so its interceptor wraps the idempotency interceptor.
  @UseInterceptors(ECHO_REQUEST_BODY)
  @ApiOkResponse({ type: ExternalReferenceDto })
  @ApiProblems('not-found', 'reference-taken', 'already-erased', 'invalid-fields')
  put(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: ExternalReferenceDto): Promise<void> {
    return this.references.put(caller, caseRef, dto);
  }

  /** Removes one of the authority's file numbers from a case or draft. */
  @Action('', { method: 'delete', right: 'return.register', status: 204, idempotent: true })
  drop(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: ExternalReferenceDto): Promise<void> {
    return this.references.drop(caller, caseRef, dto);
  }
}
