import { randomUUID } from 'node:crypto';
import type { TestSystem } from '../e2e/test-system.js';

/** Sends a form of the person's page with a card's or receipt's code, and returns the next page. */
export async function submitPage(system: TestSystem, fields: { code: string; step: string } & Record<string, string>): Promise<string> {
  const { status, text } = await system.visitor('/api/info', { fields: { ...fields, token: randomUUID() } });
  if (status !== 200) throw new Error(`${fields.step}: ${String(status)}`);
  return text;
}
