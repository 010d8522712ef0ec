import type { Locator, Page } from 'playwright-core';
import { until } from '@safeguard/testing';
import { catalogueOf } from './catalogue-files.js';

const MOST_STOPS = 400;

/** What the console says under a key (`case:decision.send`), to the letter; whatever is put into it matches. */
export function saying(key: string, language = 'en'): RegExp {
  const [folder = '', ...name] = key.split(':');
  const text = catalogueOf(folder, language)[name.join(':')];
  if (text === undefined) throw new Error(`${key} is said nowhere`);
  const literal = text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\\\{\\\{\w+\\\}\\\}/g, '.*');
  return new RegExp(`^${literal}(?: \\*)?$`);
}

/** Finds something in a long list by typing; somebody who types while the page is still being put together types again. */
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
 * Only rows near the window are in the page: one further down is scrolled to. It is looked for anew when it leaves the page before it is
 * reached, as when the list is put in another order meanwhile.
 */
export async function inLongList(row: Locator, act: 'click' | 'check' | 'waitFor'): Promise<void> {
  // Rows follow the scrolling by a frame: one that is counted before then belongs to where the window was.
  const onward = `scrollTo(0, innerHeight + scrollY < document.documentElement.scrollHeight - 1 ? scrollY + 200 : 0);
    new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(drawn))))`;
  await until(async () => {
    if ((await row.count()) === 0) return row.page().evaluate<undefined>(onward);
    return row[act]({ timeout: 10_000 }).then(
      () => true,
      (error: unknown) => {
        if (error instanceof Error && error.name === 'TimeoutError') return false;
        throw error;
      },
    );
  });
}

/** Counts how often a page is clicked or tapped from now on, as its browser hears it. */
export async function clicksOn(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(`'clicks' in globalThis || addEventListener('pointerdown', () => { globalThis.clicks += 1; }, true);
    globalThis.clicks = 0`);
  return () => page.evaluate<number>('globalThis.clicks');
}

/** How somebody works: each act names what it is done to. */
export interface Hands {
  press(name: RegExp): Promise<void>;
  write(name: RegExp, text: string): Promise<void>;
}

/** Where the focus is. */
export interface Stop {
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

/** From stop to stop; the parts of a date are one. */
export function stopsOf(page: Page): () => Promise<Stop> {
  let last: Stop | undefined;
  return async () => {
    for (;;) {
      await page.keyboard.press('Tab');
      const stop = await page.evaluate<Stop>(FOCUSED);
      const isSame = stop.type === 'date' && last?.type === 'date' && stop.name === last.name;
      last = stop;
      if (!isSame) return stop;
    }
  };
}

/** As the parts of an English date are typed. */
export const dateTyped = (day: string): string => `${day.slice(5, 7)}${day.slice(8)}${day.slice(0, 4)}`;

/** Whoever pressed something is not back at the beginning of the page when it is gone. */
const isSomewhere = (page: Page): Promise<boolean> => page.evaluate('document.activeElement !== document.body');

/** Without a mouse: from stop to stop until the one of that name has the focus. */
export function keyboardOf(page: Page): Hands {
  const { keyboard } = page;
  const next = stopsOf(page);
  const reach = async (name: RegExp): Promise<string> => {
    for (let count = 0; count < MOST_STOPS; count += 1) {
      const stop = await next();
      if (name.test(stop.name)) return stop.tag;
    }
    throw new Error(`the keyboard does not reach ${String(name)}`);
  };
  return {
    press: async (name) => {
      await keyboard.press((await reach(name)) === 'A' ? 'Enter' : 'Space');
      await until(() => isSomewhere(page), undefined, `the focus to stay after ${String(name)}`);
    },
    write: async (name, text) => {
      await reach(name);
      await keyboard.type(text);
    },
  };
}

/** On a phone: with a finger. */
export function fingerOn(page: Page): Hands {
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
