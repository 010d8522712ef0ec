import { IsArray, IsOptional } from 'class-validator';
import { ProblemValidationPipe } from './validation.js';

class Body {
  @IsOptional() @IsArray() items?: unknown[];
}
const sent = (body: unknown): Promise<unknown> => new ProblemValidationPipe().transform(body, { type: 'body', metatype: Body });
const list = (length: number, item: unknown = 0): unknown[] => Array.from({ length }, () => item);
const fields = (count: number): object => Object.fromEntries(list(count).map((_, index) => [`f${String(index)}`, 0]));

test.each([
  ['an object of very many fields', fields(501), '#'],
  ['such an object in a list', { items: [0, fields(501)] }, '#/items/1'],
  ['a very long list', { items: list(2_001) }, '#/items'],
  ['many lists that are each short enough', { items: list(20, list(1_000)) }, '#'],
])('%s is rejected before its content is validated', async (_, body, pointer) => {
  await expect(sent(body)).rejects.toMatchObject({ members: { errors: [{ pointer, rule: 'too-large' }] } });
});

test('accepts the longest list that any request body declares, with ten fields per item', async () => {
  await expect(sent({ items: list(1_000, fields(10)) })).resolves.toBeInstanceOf(Body);
});
