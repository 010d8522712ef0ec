/** Parts of a page that say what they are when they are reached. */
const NAMED = 'h1, h2, h3, [aria-labelledby], [aria-label], main';
/** Until whatever takes the place of what went away is there. */
const SETTLED_MS = 60;

/** What has the focus, and everything around it. */
let held: readonly Element[] = [];

const isThere = (element: Element): boolean => element.isConnected && element.checkVisibility() && !element.matches(':disabled');

function returnFocus(): void {
  const [last] = held;
  if (last === undefined || (document.activeElement ?? document.body) !== document.body) return;
  // Only hidden or busy for a moment: it gets the focus back when it can have it.
  if (last.isConnected && !isThere(last)) return;
  const next = last.isConnected ? last : held.find((each) => isThere(each) && each.matches(NAMED));
  const target = next?.matches('main') === true ? (next.querySelector('h1') ?? next) : next;
  if (!(target instanceof HTMLElement)) return;
  if (target !== last) target.tabIndex = -1;
  target.focus({ preventScroll: true });
}

/**
 * A button that was pressed often goes away: its form closes, its safeguard is satisfied. Whoever works with the keyboard, or hears
 * the page, would be back at its beginning each time. They stay where they were, or in the part of the page around it.
 */
export function holdFocus(): void {
  addEventListener('focusin', ({ target }) => {
    const around: Element[] = [];
    for (let each = target as Element | null; each !== null; each = each.parentElement) around.push(each);
    held = around;
  });
  // Somebody clicks beside everything: nothing has the focus then, and nothing should.
  addEventListener('pointerdown', () => (held = []), { capture: true });
  let isWaiting = false;
  new MutationObserver(() => {
    if (isWaiting || held.length === 0 || document.activeElement !== document.body) return;
    isWaiting = true;
    setTimeout(() => {
      isWaiting = false;
      returnFocus();
    }, SETTLED_MS);
  }).observe(document.body, { subtree: true, childList: true, attributes: true, attributeFilter: ['style', 'disabled', 'hidden'] });
}
