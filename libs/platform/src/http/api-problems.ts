import { applyDecorators } from '@nestjs/common';
import { ApiDefaultResponse, ApiExtension } from '@nestjs/swagger';

/** Every refusal has this form. */
export const PROBLEM_RESPONSE = { content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } } };

/** Documents which problems (docs/reference/problems.md) a handler answers with, besides those every handler has. */
export function ApiProblems(...slugs: readonly string[]): MethodDecorator & ClassDecorator {
  return applyDecorators(
    ApiDefaultResponse({
      description: `Problem (RFC 9457): ${slugs.map((slug) => `\`/problems/${slug}\``).join(', ')}`,
      ...PROBLEM_RESPONSE,
    }),
    ApiExtension('x-problems', [...slugs]),
  );
}
