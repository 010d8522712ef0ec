import type { Locator, Page } from 'playwright-core';
import { until } from '@safeguard/testing';
import { catalogueOf } from './catalogue-files.js';

const MAX_TAB_STOPS = 400;

/** Returns a pattern for the exact translation of a key, such as `case:decision.send`. Its placeholders match any text. */
export function textOf(key: string, language = 'en'): RegExp {
  const [folder = '', ...name] = key.split(':');
  const text = catalogueOf(folder, language)[name.join(':')];
  if (text === undefined) throw new Error(`${key} is said nowhere`);
  const literal = text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\\\{\\\{\w+\\\}\\\}/g, '.*');
  return new RegExp(`^${literal}(?: \\*)?$`);
}

/** Picks an option from a long list by typing. Retries if the page was still rendering and lost the input. */
export async function choose(field: Locator, name: string, typed = name): Promise<void> {
  const option = field.page().getByRole('option', { name }).last();
  await until(async () => {
    await field.fill('');
    await field.fill(typed);
    return option.waitFor({ timeout: 2_000 }).then(
      () => true,
      () => false,
    );
  });
  await option.click();
}

/**
 * Scrolls a virtualised list until the row is rendered, then acts on it. Retries if the row disappears first, for example after re-sorting.
 */
export async function inLongList(row: Locator, act: 'click' | 'check' | 'waitFor'): Promise<void> {
  // Rows render one frame after scrolling, so counting earlier would see the previous position.
  const scrollFurther = `scrollTo(0, innerHeight + scrollY < document.documentElement.scrollHeight - 1 ? scrollY + 200 : 0);
    new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(drawn))))`;
  await until(async () => {
    if ((await row.count()) === 0) return row.page().evaluate<undefined>(scrollFurther);
    return row[act]({ timeout: 10_000 }).then(
      () => true,
      (error: unknown) => {
        if (error instanceof Error && error.name === 'TimeoutError') return false;
        throw error;
      },
    );
  });
}

/** Starts counting the page's clicks and taps. Returns a function that reads the count. */
export async function countClicks(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(`'clicks' in globalThis || addEventListener('pointerdown', () => { globalThis.clicks += 1; }, true);
    globalThis.clicks = 0`);
  return () => page.evaluate<number>('globalThis.clicks');
}

/** A way to operate the page, by keyboard or by touch. Each action finds its target by name. */
export interface InputMethod {
  press(name: RegExp): Promise<void>;
  write(name: RegExp, text: string): Promise<void>;
}

/** The element that has the focus. */
export interface TabStop {
  readonly tag: string;
  readonly name: string;
  readonly value: string;
  readonly type: string;
}
const FOCUSED = `(() => {
  const at = document.activeElement;
  const name = at?.getAttribute('aria-label') ?? at?.labels?.[0]?.textContent ?? at?.textContent ?? '';
  return { tag: at?.tagName, name: name.trim().replace(/ \\*$/, ''), value: String(at?.value ?? ''), type: at?.type };
})()`;

/** Returns a function that moves to the next tab stop. The parts of a date field count as one stop. */
export function tabStopsOf(page: Page): () => Promise<TabStop> {
  let last: TabStop | undefined;
  return async () => {
    for (;;) {
      await page.keyboard.press('Tab');
      const stop = await page.evaluate<TabStop>(FOCUSED);
      const isSame = stop.type === 'date' && last?.type === 'date' && stop.name === last.name;
      last = stop;
      if (!isSame) return stop;
    }
  };
}

/** Returns the keystrokes for a date in month, day, year order. */
export const dateKeystrokes = (day: string): string => `${day.slice(5, 7)}${day.slice(8)}${day.slice(0, 4)}`;

/** Whether an element has the focus. It must not fall back to the page body when a pressed control disappears. */
const hasFocusedElement = (page: Page): Promise<boolean> => page.evaluate('document.activeElement !== document.body');

/** Operates the page by keyboard, tabbing until the named control has the focus. */
export function keyboardOf(page: Page): InputMethod {
  const { keyboard } = page;
  const next = tabStopsOf(page);
  const reach = async (name: RegExp): Promise<string> => {
    for (let count = 0; count < MAX_TAB_STOPS; count += 1) {
      const stop = await next();
      if (name.test(stop.name)) return stop.tag;
    }
    throw new Error(`the keyboard does not reach ${String(name)}`);
  };
  return {
    press: async (name) => {
      await keyboard.press((await reach(name)) === 'A' ? 'Enter' : 'Space');
      await until(() => hasFocusedElement(page), undefined, `the focus to stay after ${String(name)}`);
    },
    write: async (name, text) => {
      await reach(name);
      await keyboard.type(text);
    },
  };
}

/** Operates the page by touch, as on a phone. */
export function touchInputOf(page: Page): InputMethod {
  const labelled = (name: RegExp): Locator => page.getByLabel(name);
  return {
    press: (name) => labelled(name).or(page.getByRole('button', { name })).or(page.getByRole('link', { name })).last().click(),
    write: async (name, text) => {
      const field = labelled(name).last();
      if ((await field.locator('option').count()) > 0) await field.selectOption(text);
      else await field.fill(text);
    },
  };
}
