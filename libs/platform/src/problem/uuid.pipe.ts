import { Injectable, Param, ParseUUIDPipe } from '@nestjs/common';
import type { ArgumentMetadata, PipeTransform } from '@nestjs/common';
import { Problem } from './problem.js';

/** Validates a UUID in a path. Unlike Nest's own pipe, its `bad-request` (400) names the parameter. It never quotes the value. */
@Injectable()
export class UuidPipe implements PipeTransform {
  private readonly parser = new ParseUUIDPipe();

  transform(value: unknown, metadata: ArgumentMetadata): Promise<unknown> {
    return this.parser.transform(value, metadata).catch(() => {
      const errors = [{ pointer: `:${metadata.data ?? ''}`, rule: 'is-uuid', detail: 'must be a UUID' }];
      throw new Problem('bad-request', 400, 'A path parameter has the wrong format.', { errors });
    });
  }
}

/** Reads a UUID from the route's path. */
export const UuidParam = (name: string): ParameterDecorator => Param(name, UuidPipe);

/** Reads the case's reference from the route's path. */
export const CaseRef = (): ParameterDecorator => UuidParam('caseRef');
