import { Body, Controller, Delete, HttpCode, Param, Put, UseInterceptors } from '@nestjs/common';
import type { NestInterceptor } from '@nestjs/common';
import { ApiNoContentResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { map } from 'rxjs';
import { ExternalReferenceDto } from './external-reference.dto.js';
import { ExternalReferenceService } from './external-reference.service.js';

/** Answers with what was sent, also a repetition: remembered with its key, the number would outlast an erasure by days. */
const AS_SENT: NestInterceptor = {
  intercept: (context, next) => next.handle().pipe(map(() => context.switchToHttp().getRequest<{ readonly body: unknown }>().body)),
};

@ApiTags('returns')
@Controller('api/returns/:caseRef/external-references')
export class ExternalReferenceController {
  constructor(private readonly references: ExternalReferenceService) {}

  /** Puts a file number of the authority on the case; drafts too. */
  @Put()
  @Allows('return.register')
  @Idempotent()
  // Below it, and so around it.
  @UseInterceptors(AS_SENT)
  @ApiOkResponse({ type: ExternalReferenceDto })
  @ApiProblems('not-found', 'reference-taken', 'already-erased', 'invalid-fields')
  put(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: ExternalReferenceDto): Promise<void> {
    return this.references.put(caller, caseRef, dto);
  }

  @Delete()
  @HttpCode(204)
  @Allows('return.register')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  drop(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: ExternalReferenceDto): Promise<void> {
    return this.references.drop(caller, caseRef, dto);
  }
}
