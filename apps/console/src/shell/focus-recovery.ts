/** Elements that screen readers announce by name when they get the focus. */
const NAMED = 'h1, h2, h3, [aria-labelledby], [aria-label], main';
/** The time allowed for a removed element's replacement to render. */
const SETTLED_MS = 60;

/** The focused element and its ancestors. */
let focusPath: readonly Element[] = [];

const isAvailable = (element: Element): boolean => element.isConnected && element.checkVisibility() && !element.matches(':disabled');

function restoreFocus(): void {
  const [last] = focusPath;
  if (last === undefined || (document.activeElement ?? document.body) !== document.body) return;
  // The element is only hidden or disabled for now. It gets the focus back once it is available.
  if (last.isConnected && !isAvailable(last)) return;
  const next = last.isConnected ? last : focusPath.find((each) => isAvailable(each) && each.matches(NAMED));
  const target = next?.matches('main') === true ? (next.querySelector('h1') ?? next) : next;
  if (!(target instanceof HTMLElement)) return;
  if (target !== last) target.tabIndex = -1;
  target.focus({ preventScroll: true });
}

/**
 * Restores the focus when the focused element is removed, such as a button whose form closes. The focus moves to the nearest named
 * ancestor. Otherwise keyboard and screen reader users would return to the top of the page.
 */
export function startFocusRecovery(): void {
  addEventListener('focusin', ({ target }) => {
    const ancestors: Element[] = [];
    for (let each = target as Element | null; each !== null; each = each.parentElement) ancestors.push(each);
    focusPath = ancestors;
  });
  // A click on an empty area clears the focus on purpose, so it is not restored.
  addEventListener('pointerdown', () => (focusPath = []), { capture: true });
  let isWaiting = false;
  new MutationObserver(() => {
    if (isWaiting || focusPath.length === 0 || document.activeElement !== document.body) return;
    isWaiting = true;
    setTimeout(() => {
      isWaiting = false;
      restoreFocus();
    }, SETTLED_MS);
  }).observe(document.body, { subtree: true, childList: true, attributes: true, attributeFilter: ['style', 'disabled', 'hidden'] });
}
