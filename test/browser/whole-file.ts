import type { Page } from 'playwright-core';
import { baselineEvidence, baselineFacts, until } from '@safeguard/testing';
import { caseOf, dayFrom } from '../e2e/cases.js';
import type { Mesh } from '../e2e/mesh.js';
import { catalogueOf } from './catalogue-files.js';
import { dateTyped, saying, stopsOf } from './hands.js';
import type { Stop } from './hands.js';

const words = catalogueOf('facts');
const nameOf = (fact: string): string => words[fact] ?? fact;
/** What somebody learnt who spoke with everybody: nothing dangerous. By the words of the page. */
const LEARNT: ReadonlyMap<string, string> = new Map([
  ...Object.entries(baselineFacts()).flatMap(([fact, value]) =>
    typeof value === 'object' ? [] : [[nameOf(fact), words[`value.${value}`] ?? String(value)] as const],
  ),
  [nameOf('destinationRegion'), 'Tiran'],
  [nameOf('place.country'), 'Andorra'],
]);

/** Who advises does so a week before somebody decides. */
const ADVISE: readonly string[] = ['lawyer', 'counsellor'];
const MOST_STOPS = 240;
const MOST_STEPS = 60;
/** Each is reviewed by itself: after the first few the others come in together from a case system, with TEST_FULL=1 all of them by hand. */
const BY_HAND = process.env['TEST_FULL'] === '1' ? MOST_STEPS : 2;

/** A person's whole file, from the first question to the last paper, put together on the case page with the keyboard alone. */
export class WholeFile {
  private readonly keyboard: Page['keyboard'];
  private readonly waysOf = new Set<string>();
  private readonly said = new Set<string>();
  private revision = 1;

  constructor(
    private readonly mesh: Mesh,
    private readonly page: Page,
    private readonly caseRef: string,
  ) {
    this.keyboard = page.keyboard;
    page.on('requestfinished', (request) => {
      const [, reviewId] = /risk-reviews\/([\w-]+)\/ways$/.exec(request.url()) ?? [];
      if (reviewId !== undefined) this.waysOf.add(reviewId);
    });
  }

  /** Does what sends something, and goes on when the page shows what it changed. */
  private async reviewedAfter(send: () => Promise<unknown>): Promise<void> {
    await send();
    const { revision, review } = await until(async () => {
      const { body } = await caseOf(this.mesh, this.caseRef);
      return body.revision > this.revision && body.state !== 'under-review' && body;
    });
    this.revision = revision as number;
    await until(() => this.waysOf.has(review.reviewId as string));
    await this.page.evaluate('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))');
  }

  /** Answers what is asked from here on, until something is to be done; says what. */
  private async answerUntil(isEnd: (stop: Stop) => boolean): Promise<Stop> {
    const next = stopsOf(this.page);
    for (let count = 0; count < MOST_STOPS; count += 1) {
      const stop = await next();
      if (isEnd(stop)) return stop;
      const answer = LEARNT.get(stop.name);
      // Another place can always be added: it is said once.
      const isOpen = ['', 'unknown'].includes(stop.value) && !this.said.has(stop.name);
      if (answer !== undefined && isOpen) {
        await this.keyboard.type(answer);
        if (stop.name === nameOf('place.country')) this.said.add(stop.name);
      } else if (saying('facts:place.add').test(stop.name)) await this.keyboard.press('Space');
    }
    throw new Error('there is no end to the questions');
  }

  /** What is asked first, of everything that nobody knows yet. */
  async answerQuestions(): Promise<void> {
    const save = saying('case:questions.save');
    await this.answerUntil(({ name }) => save.test(name));
    await this.reviewedAfter(() => this.keyboard.press('Space'));
  }

  /** One paper that was shown, and whatever else the same hand wrote in it. */
  private async record(): Promise<void> {
    const say = (key: string): RegExp => saying(`case:evidence.${key}`);
    const next = stopsOf(this.page);
    const day = (days: number): string => dateTyped(dayFrom(this.mesh, days));
    let issuer = '';
    // The first field has the focus.
    await this.keyboard.type(catalogueOf('case')['evidence.favourable'] ?? '');
    for (let stop = await next(); !say('save').test(stop.name); stop = await next()) {
      if (say('issuer').test(stop.name)) {
        if (stop.value === '') await this.keyboard.press('ArrowDown');
        issuer = await this.page.evaluate('document.activeElement.value');
      } else if (stop.type === 'checkbox' && !say('own').test(stop.name)) await this.keyboard.press('Space');
      else if (stop.type === 'date' && stop.value === '')
        await this.keyboard.type(say('date').test(stop.name) ? day(ADVISE.includes(issuer) ? -7 : 0) : day(60));
    }
    await this.reviewedAfter(() => this.keyboard.press('Space'));
  }

  /** What is still unknown and missing, by one call. */
  private async sendOthers(): Promise<void> {
    const facts = baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11' });
    const others = { facts, evidence: baselineEvidence(dayFrom(this.mesh, 0)) };
    await this.reviewedAfter(async () => {
      const { status, body } = await this.mesh.send('olga.officer', 'patch', `/api/returns/${this.caseRef}`, others, this.revision);
      if (status !== 200) throw new Error(JSON.stringify(body));
    });
  }

  /** From the weightiest that stands to the last: opened, answered, and its papers recorded; but for those that wait for support. */
  async satisfyAll(waiting: readonly string[]): Promise<void> {
    const control = this.page.locator('section[aria-labelledby="safeguards"] button[aria-expanded]');
    const [save, sources] = [saying('case:questions.save'), saying('case:safeguard.sources')];
    const record = catalogueOf('case')['evidence.record'] ?? '';
    const isToDo = ({ name }: Stop): boolean => save.test(name) || name.startsWith(record) || sources.test(name);
    for (let step = 0; step < MOST_STEPS; step += 1) {
      const open = (await control.allTextContents()).find((title) => !waiting.some((each) => title.startsWith(each)));
      if (open === undefined) return;
      if (step === BY_HAND) {
        await this.sendOthers();
        continue;
      }
      const next = stopsOf(this.page);
      while ((await next()).name !== open.trim());
      const isClosed = await this.page.evaluate("document.activeElement.getAttribute('aria-expanded') === 'false'");
      if (isClosed === true) await this.keyboard.press('Enter');
      const { name } = await this.answerUntil(isToDo);
      if (sources.test(name)) throw new Error(`there is no way to satisfy ${open}`);
      if (save.test(name)) await this.reviewedAfter(() => this.keyboard.press('Space'));
      else {
        await this.keyboard.press('Space');
        await this.page.getByLabel(saying('case:evidence.outcome')).waitFor();
        await this.record();
      }
    }
    throw new Error('the safeguards have no end');
  }
}
