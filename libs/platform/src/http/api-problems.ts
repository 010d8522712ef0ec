import { applyDecorators } from '@nestjs/common';
import { ApiDefaultResponse, ApiExtension } from '@nestjs/swagger';

/** The schema of every error response. */
export const PROBLEM_RESPONSE = { content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } } };

/** Documents the problems (docs/reference/problems.md) that a handler can return, besides those common to all handlers. */
export function ApiProblems(...slugs: readonly string[]): MethodDecorator & ClassDecorator {
  return applyDecorators(
    ApiDefaultResponse({
      description: `Problem (RFC 9457): ${slugs.map((slug) => `\`/problems/${slug}\``).join(', ')}`,
      ...PROBLEM_RESPONSE,
    }),
    ApiExtension('x-problems', [...slugs]),
  );
}
